# The adapter of a partition's leader fails while a follower is being moved. The brokers finish the move.
#
# Why this exists: the leader's last report still lists the former follower, and must not outweigh newer reports.
format: 1
name: drain-ends-beside-a-silent-leader
about: A drain ends although polls of the leader fail.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 60s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 1GB n2 n1 n3
brokers: {like: kafka}
timeline:
  - {at: 21s, direct: {drain: n3}}
  - {at: 28s, broker-fault: {nodes: n2, how: adapter-fails}}
expect:
  eventually:
    - {says: the drain of n3 is done, at: n1, within: 30s, after: 30s}
