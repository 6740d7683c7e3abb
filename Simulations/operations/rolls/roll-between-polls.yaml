# Each broker is down for a millisecond.
#
# Why this exists: no poll fails, so only the run shows such a restart.
format: 1
name: roll-between-polls
about: A restart between two polls counts.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 120s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n1, n2], after: 3s, down: 1ms, timeout: 30s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
