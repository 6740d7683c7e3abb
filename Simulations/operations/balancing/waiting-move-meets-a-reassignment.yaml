# A drain has planned two moves, and only one may run at a time. Before the second begins, another tool moves a replica of its partition
# from n3 to another broker.
#
# Why this exists: the planned replicas still include n3, so the move would undo that reassignment.
format: 1
name: waiting-move-meets-a-reassignment
about: A move that has waited does not bring back a replica that another tool has removed.
seeds: {count: 5, first: 1}
run: {warmup: 5s, until: 90s}
nodes: {count: 6, config: {moves: 1}}
topics: |
  carts/0 400MB n1 n2 n3
  logs/0 100MB n1 n2 n3
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 30s, command: {drain: n2}}
  - {at: 32s, reassign: logs}
expect:
  eventually:
    - {replicas: 0, at: n2, within: 1s, after: 85s}
    - {replicas: 1, at: n3, within: 1s, after: 85s}
  measure: {objections: "== 0"}
