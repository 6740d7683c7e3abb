# A queue lacks two members, and one follower is far behind. Two nodes join, the second during the copy to the first.
#
# Why this exists: the finished copy waited for the slow follower, and so did the next repair.
format: 1
name: two-repairs-beside-a-laggard
about: A repair does not wait for a follower that is behind.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 1GB n1 n2 n3 n4 behind=n2 wants=6
brokers: {like: rabbitmq}
timeline:
  - {at: 21s, broker-slow: {nodes: n2, factor: 100x}}
  - {at: 22s, join: 1}
  - {at: 32s, join: 1}
expect:
  eventually:
    - {replicas: 1, at: [n5, n6], within: 40s, after: 40s}
