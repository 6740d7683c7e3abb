# A drain copies a queue as one snapshot, which takes five times `stall_after`. It fills the link, so the leader's
# answers are late.
#
# Why this exists: the leader knows nothing of that copy until it is complete, and the receiver cannot ask it.
format: 1
name: snapshot-hides-its-progress
about: A copy that only its receiver can see is not abandoned.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 4, config: {act: on-events, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1GB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, queueing: 8s}
timeline:
  - {at: 30s, direct: {drain: n3}}
expect:
  always: [progress-kept, blame-is-true]
  eventually:
    - {replicas: 0, at: n3, within: 130s, after: 30s}
  measure: {failed_moves: "== 0", copied: "<= 1100MB"}
