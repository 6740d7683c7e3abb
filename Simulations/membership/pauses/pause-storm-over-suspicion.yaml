# The same as `pause-storm`, but four other members were slow just before. So the three suspect these four when they pause.
# No inbox holds more than two datagrams.
#
# Why this exists: a few sick members have made thousands suspect (Consul #5567). Accusations cost messages, messages delay
# acks, and late acks cause accusations. Here no members except the seven may ever be suspected, and the load stays within
# three times that of a quiet cluster. Eight seconds after the end, which is twice the shortest suspicion timeout, no member
# is suspected any more. The three missed the refutations of the four during their pause. If they let the old suspicions
# expire at once, they would declare live members dead.
format: 1
name: pause-storm-over-suspicion
about: Three members that pause together while they suspect others cause no storm, and no deaths when they wake up.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 60, inbox: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, for: 2600ms, pause: "n[4-7]"}
  - {at: 27500ms, for: 20s, pause: "n[1-3]"}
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
    - {member: healthy, is: dead}
    - {member: "n[4-7]", is: dead}
    - {member: all, is: dead, at: "n[1-3]"}
  eventually:
    - {suspects: "<= 0", within: 8s, after: quiet}
    - {views: agree, within: 15s, after: quiet}
  sometimes: [suspicion]
  measure:
    healthy_false_deaths: "== 0"
    healthy_false_suspicions: "== 0"
    suspects_peak: "<= 7"
    messages_per_node_second: "<= 6"
