# A queue lacks two members. Two nodes join, the second during the copy to the first. Meanwhile the leader restarts, and stays behind.
#
# Why this exists: the first repair would wait to return the leadership to that node, and the second one would never begin.
format: 1
name: leader-falls-behind-between-repairs
about: A repair does not wait for a planned leader that is behind.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 4, config: {act: on-events}}
voters: [n3]
topics: |
  orders/0 1GB n1 n2 n3 n4 wants=6
brokers: {like: rabbitmq}
timeline:
  - {at: 22s, join: 1}
  - {at: 28s, for: 4s, broker-crash: n1}
  - {at: 32s, join: 1}
  - {at: 34s, broker-fault: {nodes: n1, how: replica-stalls}}
expect:
  eventually:
    - {replicas: 1, at: [n5, n6], within: 40s, after: 60s}
