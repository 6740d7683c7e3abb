# Two operators begin a roll at the same moment, on different hosts. Their nodes share no group.
#
# Why this exists: no group objects to either stop, and neither agent has heard of the other roll when it takes its own.
format: 1
name: two-rolls
about: Two rolls never stop two nodes.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 7, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, roll: {nodes: [n4, n5], down: 15s, through: n4}}
  - {at: 30s, roll: {nodes: [n6, n7], down: 15s, through: n6}}
  - {at: 38s, roll: {nodes: n7, down: 15s, through: n1}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 2"
