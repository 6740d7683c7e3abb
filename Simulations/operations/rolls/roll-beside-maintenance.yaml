# A roll restarts a node that is in maintenance, and then another one.
#
# Why this exists: the roll waited for leaders that return only after the maintenance.
format: 1
name: roll-beside-maintenance
about: A roll goes on after a node in maintenance.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 140s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 36s, direct: {maintenance: n4, lasts: 1h}}
  - {at: 50s, roll: {nodes: [n4, n5], down: 10s}}
expect:
  measure:
    rolled: "== 2"
