# Two replicas of a Kafka partition are drained in one move, and the first receiver dies.
#
# Why this exists: Kafka cancels all copies of a list together, so the other copy would be completed, deleted and made again.
format: 1
name: one-of-two-receivers-dies
about: A dead receiver costs no other copy of its partition.
run: {warmup: 10s, until: 900s}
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
  - {at: 60s, crash: n5}
expect:
  always: [no-wasted-copy, progress-kept]
