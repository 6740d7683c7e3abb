# An operator drains a node that has replicas of two kinds: some must be on every node, and many others could move.
#
# Why this exists: 213 replicas moved away before the coordinator reported that the rest had no other place, and 202 came
# back when the operator gave up. The planner can know that before the first move.
format: 1
name: drain-without-place
about: A node is not drained at all if some of its replicas have no other place.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 2, size: 20MB}
  - {name: settings, partitions: 2, replicas: 5, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {drain: n5, careful: true, through: n4}}
  - {at: 70s, direct: {drain: n5, careful: true, through: n1}}
  - {at: 80s, direct: {replace: n5, by: n4, careful: true, through: n2}}
expect:
  always: [quorum-kept, plan-settles, everything-explained]
  never:
    - {plan: copies, by: all, from: 60s}
  measure:
    moves: "== 0"
    objections: "== 3"
