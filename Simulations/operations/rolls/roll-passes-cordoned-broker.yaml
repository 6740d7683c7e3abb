# The log directories of one Kafka broker are cordoned. Unlike a maintenance mode, that survives a restart.
#
# Why this exists: the roll waited for ever for the broker to stop reporting that it is drained.
format: 1
name: roll-passes-cordoned-broker
about: A roll restarts a broker that stays drained.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 160s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 25s, broker-drain: n1}
  - {at: 40s, roll: {nodes: all, timeout: 40s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 3"
    objections: "== 0"
