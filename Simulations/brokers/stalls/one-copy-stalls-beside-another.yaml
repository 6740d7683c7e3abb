# n4 receives a drain's copy from one leader, and catches up on a backlog from another one. Only the copy stalls.
#
# Why this exists: a node that has failed a copy gets no new ones for a while, but keeps the replicas that advance. Otherwise Muster
# plans their repair again and again.
format: 1
name: one-copy-stalls-beside-another
about: A failed copy does not count against the same node's other replicas.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 5, config: {act: on-events, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 500MB n1 n2 n3
  logs/0 1MB n2 n1 n4
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 25s, direct: {cordon: n5}}
  - {at: 30s, direct: {drain: n3}}
  - {at: 40s, append: {topic: logs, bytes: 1GB}}
  - {at: 45s, broker-fault: {nodes: n4, how: fetcher-dies}}
  - {at: 46s, direct: {uncordon: n5}}
expect:
  always: [progress-kept]
  never:
    - {plan: made, by: all, from: 90s, to: 120s}
  eventually:
    - {replicas: 0, at: n3, within: 150s, after: 45s}
  measure: {failed_moves: "== 1"}
