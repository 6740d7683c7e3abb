# The first broker of a roll crashes during the turn of the second one. They share no partition.
#
# Why this exists: a bad upgrade must not reach all brokers.
format: 1
name: roll-stops-at-new-fault
about: A roll stops at a fault that is newer than the roll.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 190s}
nodes: {count: 6, config: {act: on-events, recover_after: 15m}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, roll: {nodes: [n4, n5, n6], down: 30s, timeout: 70s}}
  - {at: 100s, broker-crash: n4}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 1"
