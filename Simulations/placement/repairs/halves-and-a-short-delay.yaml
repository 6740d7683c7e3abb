# A cluster of six is split into halves, and replicas are placed elsewhere after only two seconds.
#
# Why this exists: each failed probe slows down the next ones. The third loss was noticed so late that the first two looked like
# single deaths, and data moved before the brake for mass failures held.
format: 1
name: halves-and-a-short-delay
about: Nothing is repaired before the coordinator has probed the members that it counts as present.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 70s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 2s, stabilize: 1s, renew: 1s}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, split: [["n[1-3]"], ["n[4-6]"]]}
expect:
  measure:
    moves: "== 0"
