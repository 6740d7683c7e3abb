# A second follower is lost while the first one is being replaced.
#
# Why this exists: a new list of replicas would delete the copy that lets writes return.
format: 1
name: second-loss-during-a-kafka-repair
about: A Kafka repair goes on when a second follower is lost.
run: {warmup: 10s, until: 200s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: kafka, bandwidth: 5MB/s}
timeline:
  - {at: 15s, crash: n2}
  - {at: 60s, crash: n3}
expect:
  always: [progress-kept]
