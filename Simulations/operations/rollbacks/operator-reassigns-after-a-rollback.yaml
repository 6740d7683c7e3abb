# An operator rolls a drain back, and later makes the same moves with Kafka's own tool.
#
# Why this exists: these reassignments look like late steps of the drain, which the rollback would cancel.
format: 1
name: operator-reassigns-after-a-rollback
about: A rollback leaves later reassignments of other tools alone.
seeds: [1]
run: {warmup: 20s, until: 220s}
nodes: {count: 4, config: {moves: 1, act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 400MB n1 n2 n3
  orders/1 400MB n1 n2 n3
  orders/2 400MB n1 n2 n3
brokers: {like: kafka, cancels: true, bandwidth: 20MB/s, disk: 100GB}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 40s, direct: rollback}
  - {at: 120s, reassign: orders}
expect:
  always: [no-harm]
  eventually:
  - {replicas: 0, at: n4, within: 10s, after: 100s}
  - {replicas: 3, at: n4, within: 10s, after: 205s}
