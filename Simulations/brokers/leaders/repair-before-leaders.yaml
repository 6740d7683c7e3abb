# A dead server's streams are rebuilt on an empty one, which is also to lead its share of them.
#
# Why this exists: each new leader costs an election, and the replicas that are still missing would wait for it.
format: 1
name: repair-before-leaders
about: Leaders are rebalanced only after a repair has rebuilt every replica.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 4}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2 n4
  orders/1 100MB n2 n1 n4
  orders/2 100MB n4 n1 n2
  orders/3 100MB n1 n2 n4
  orders/4 100MB n2 n1 n4
  orders/5 100MB n4 n1 n2
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 2s, direct: {cordon: n3}}
  - {at: 20s, crash: n4}
  - {at: 35s, remove: n4}
  - {at: 35s, direct: {uncordon: n3}}
expect:
  eventually:
    - {leads: 0, at: n3, within: 1s, after: 95s}
    - {partitions: replicated, within: 20s, after: 95s}
    - {leads: 2, at: n3, within: 30s, after: 95s}
  measure: {moves: == 6}
