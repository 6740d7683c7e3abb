# An operator lowers the replication factor of '*'.
#
# Why this exists: the pattern also matched Kafka's __consumer_offsets.
format: 1
name: wildcard-spares-internal-topics
about: A wildcard does not lower the replication factor of internal topics.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
  - {name: __consumer_offsets, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 30s, resize: {topic: "*", replicas: 2, lower: true}}
expect:
  measure:
    resized: "== 2"
