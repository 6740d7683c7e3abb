# A leader serves no follower, and its only active partition has two replicas.
#
# Why this exists: either broker may be the cause until a second follower has tried.
format: 1
name: leader-of-one-follower-stalls
about: A stall between two brokers counts against neither until the cause is known.
run: {warmup: 20s, until: 260s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n2 n3
  logs/0 1MB n2 n4 n1
brokers: {like: kafka, bandwidth: 10MB/s, idle: logs}
timeline:
  - {at: 30s, for: 180s, broker-fault: {nodes: n2, how: serves-no-follower}}
expect:
  always: [progress-kept, blame-is-true]
  eventually:
    - {reports: replication-stalled, about: n2 n3, within: 20s, after: 30s}
    - {reports: leader-stalled, about: n2, within: 45s, after: 30s}
    - {replicas: 1, at: n3, within: 5s, after: 240s}
  measure: {blamed: "== 0"}
