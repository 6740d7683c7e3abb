# Two replicas of a Kafka partition are drained in one move, and then one of the receivers is drained too.
#
# Why this exists: Kafka cancels all copies of a list together. With both receivers in one list, the useless copy runs to its end.
format: 1
name: one-of-two-receivers-is-drained
about: A Kafka move with two receivers can give up one of them at once.
run: {warmup: 10s, until: 600s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: kafka, bandwidth: 5MB/s}
timeline:
  - {at: 12s, direct: pause}
  - {at: 13s, direct: {drain: n2}}
  - {at: 14s, direct: {drain: n3}}
  - {at: 16s, direct: resume}
  - {at: 60s, direct: {drain: n5}}
expect:
  always: [no-wasted-copy, progress-kept]
