# A roll restarts two brokers that hold nothing. Its command ends before a broker is up again.
#
# Why this exists: no group misses such a broker, so the cluster seems healthy until its agent has looked again.
format: 1
name: roll-of-empty-brokers
about: A roll goes on only after a look has found the broker back.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, roll: {nodes: [n4, n5], down: 20s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
