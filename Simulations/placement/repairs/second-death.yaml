# A node has been dead for so long that its replicas are about to be recovered elsewhere. At that moment another node of its
# rack dies.
#
# Why this exists: a node that died a moment ago is probably restarting, and plans count on it. But if it were chosen as a
# target for the first node's replicas, these would stay missing until it is back or is replaced itself.
format: 1
name: second-death
about: The replicas of a dead node are copied to live nodes, not to one that has just died.
seeds: {count: 10, first: 1}
run: {warmup: 30s, until: 140s}
nodes:
  count: 12
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n2, n3, n5]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, crash: n1}
  - {at: 98s, crash: n4}
expect:
  always: [quorum-kept, replicas-in-distinct-racks, plan-settles, everything-explained, moves-near-optimum]
  eventually:
    - {replicas: 0, at: n1, within: 20s, after: 105s}
  measure:
    unlawful_steps: "== 0"
