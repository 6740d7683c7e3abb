# The coordinator crashes as the last step of a drain commits, before it can publish that.
#
# Why this exists: its successor has nothing left to do, and must still end the move that the members show.
format: 1
name: move-ends-between-coordinators
about: A move that has ended without a coordinator is not shown as running.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 140s}
nodes: {count: 5, config: {act: on-events, recover_after: 10m}}
voters: [n1, n2, n3]
topics: |
  orders/0 50MB n2 n3 n4
brokers: {like: rabbitmq, bandwidth: 10MB/s}
timeline:
  - {at: 25s, direct: {cordon: n1}}
  - {at: 30s, direct: {drain: n4}}
  - {at: 30s, when: {after: demote}, crash: n1}
expect:
  eventually:
    - {says: no move is open, within: 5s, after: 130s}
