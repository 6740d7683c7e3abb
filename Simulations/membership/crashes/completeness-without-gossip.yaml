# A node of sixteen crashes, and gossip is off. Meanwhile two live nodes cannot reach each other.
#
# Why this exists: gossip hides a weak failure detector: if one member finds a dead one, all others learn of it. Here every
# member must find it by its own probes. These go through the whole list before they start again, so that takes at most 2N -
# 1 periods. And a member that cannot reach another one must ask others first. With accusations right after the direct
# timeout, a single broken link was enough for a death (DAOS-11274, "swim paranoia").
format: 1
name: completeness-without-gossip
about: Every member finds a dead one by itself within 2N - 1 periods, and suspects no member that others can reach.
seeds: {count: 20, first: 1}
run: {warmup: 60s, until: 160s}
nodes: 
  count: 1
  config: {without: [piggyback, burst-gossip, anti-entropy, healing]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  # One by one: two nodes that joined at once would not learn of each other.
  - {at: 1s, join: 1}
  - {at: 3s, join: 1}
  - {at: 5s, join: 1}
  - {at: 7s, join: 1}
  - {at: 9s, join: 1}
  - {at: 11s, join: 1}
  - {at: 13s, join: 1}
  - {at: 15s, join: 1}
  - {at: 17s, join: 1}
  - {at: 19s, join: 1}
  - {at: 21s, join: 1}
  - {at: 23s, join: 1}
  - {at: 25s, join: 1}
  - {at: 27s, join: 1}
  - {at: 29s, join: 1}
  - {at: 70s, crash: n5}
  - {at: 70s, cut: "n1 <-> n2"}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
    - traffic-bounded
  never:
    - {member: "n[1-4]", is: suspect}
    - {member: "n[6-16]", is: suspect}
  eventually:
    - {views: agree, within: 1s, after: 60s}
    # 31 periods, the probe itself, and the longest suspicion timeout, 6 * 2 * log10(16), because suspicions are not confirmed.
    - {member: n5, is: dead, at: all, within: 47s, after: 70s}
  counts:
    - {member: n5, suspected: "== 1", at: healthy}
    - {member: n5, removed: "== 1", at: healthy}
  sometimes: [indirect-probe, indirect-ack, suspicion-timeout]
  measure:
    first_suspected: "< 8s"
