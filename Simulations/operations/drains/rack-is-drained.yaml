# Five of twelve brokers are drained with one command.
#
# Why this exists: one drain after the other copied replicas to nodes that were drained next, and the fifth was refused.
format: 1
name: rack-is-drained
about: Several drains are one plan, in which no replica is copied twice.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 160s}
nodes: {count: 12, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, direct: {drain: [n8, n9, n10, n11, n12]}}
expect:
  eventually:
    - {replicas: 0, at: "n[8-12]", within: 110s, after: 40s}
  measure:
    moves: "== 30"
    objections: "== 0"
