# For three minutes 85 % of the datagrams to one of thirty-two members are lost. What it sends arrives.
#
# Why this exists: this is the other half of figure 10 of the Rapid paper. The member misses most acks, so it accuses all
# others. It gets only one datagram in seven, so it misses most refutations. It has to doubt itself before it doubts
# thirty-one others. If its local health did not slow down its probes, or if it pinged only once per period, it would accuse
# half as many again.
format: 1
name: lossy-receiver
about: A member that misses most datagrams causes no deaths of others.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 250s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 180s, loss: {rate: 85%, way: "* -> n1"}}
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
    - {member: "n[2-32]", is: dead, at: "n[2-32]"}
    - {member: "n[2-32]", is: suspect, at: "n[2-32]", longer_than: 5s}
  eventually:
    - {views: agree, within: 15s, after: quiet}
    - {suspects: "<= 0", within: 15s, after: quiet}
  sometimes: [suspicion, refutation]
  measure:
    accusations: "<= 60"
    suspects_peak: "<= 3"
    messages_per_node_second: "<= 4"
