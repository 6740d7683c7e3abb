# A drain copies a queue as one snapshot, and the receiver's adapter reports no position.
#
# Why this exists: without proof of a stall, to give up the copy may discard one that is nearly complete.
format: 1
name: adapter-cannot-tell-progress
about: If nothing tells whether a copy advances, Muster warns and waits.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 4, config: {act: on-events, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1GB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, tell_progress: false}
timeline:
  - {at: 30s, direct: {drain: n3}}
expect:
  always: [progress-kept]
  eventually:
    - {reports: progress-unknown, about: orders/0 n4, within: 40s, after: 30s}
    - {replicas: 0, at: n3, within: 130s, after: 30s}
  measure: {failed_moves: "== 0"}
