# An operator drains a node, and rolls the plan back while Kafka copies.
#
# Why this exists: a rollback waited for each reassignment to end, and then copied everything back.
format: 1
name: rollback-of-reassignments
about: A rollback stops the copies in the broker.
seeds: {count: 10, first: 1}
run: {warmup: 90s, until: 200s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 200MB}
brokers: {like: kafka, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 99s, broker-slow: {nodes: all, factor: 10x}}
  - {at: 100s, direct: {drain: n1}}
  - {at: 115s, direct: rollback}
expect:
  always: [replacement-first, nothing-lost]
  eventually:
    - {partitions: replicated, within: 12s, after: 115s}
  measure:
    moves: "== 0"
