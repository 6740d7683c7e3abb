# One of thirty-two members cannot reach half of the others for three minutes, and they cannot reach it.
#
# Why this exists: one bad line card took down a cluster of hundreds of nodes (Consul #5928). The member accused those that
# it could not reach, they accused it, and all members passed the accusations on. But the other half reaches all of them. So
# indirect probes must show that all members are alive, including the half-connected one, at little more than the load of a
# quiet cluster.
format: 1
name: half-connected-member
about: A member that has lost half of its links causes no deaths, and hardly raises the load.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 250s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 180s, partial: {node: n1, peers: 50%}}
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
    - {member: all, is: dead}
    - {member: "n[2-32]", is: suspect, at: "n[2-32]", longer_than: 5s}
  eventually:
    - {views: agree, within: 10s, after: quiet}
    - {suspects: "<= 0", within: 10s, after: quiet}
  sometimes: [indirect-probe, indirect-ack, cut]
  measure:
    false_deaths: "== 0"
    # 1.5 times two if the member cannot reach its neighbour; otherwise 1.3 times. Without indirect probes it is 3.8.
    messages_per_node_second: "<= 3"
