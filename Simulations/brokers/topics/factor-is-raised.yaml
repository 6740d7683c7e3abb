# An operator raises a topic's replication factor from two to three, and lowers another one's from three to two. Later
# Kafka's own tool adds a fourth replica.
#
# Why this exists: the adapter refused each such change, and the topic was no longer repaired. An order that outlasted its
# change would fight Kafka's tools.
format: 1
name: factor-is-raised
about: A topic gets the ordered number of replicas with the fewest copies, and then the order ends.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 220s}
nodes: {count: 6, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 2, size: 10MB}
  - {name: logs, partitions: 6, replicas: 3, size: 10MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 5s, create: logs}
  - {at: 40s, resize: {topic: orders, replicas: 3}}
  - {at: 40s, resize: {topic: logs, replicas: 2, lower: true}}
  - {at: 140s, grow: logs}
expect:
  eventually:
    - {replicas: ">= 7", at: all, within: 5s, after: 100s}
    - {replicas: "<= 9", at: all, within: 5s, after: 100s}
  measure:
    resized: "== 12"
    moves: "== 18"
    displaced: "== 0"
    unhealthy: "== 0"
