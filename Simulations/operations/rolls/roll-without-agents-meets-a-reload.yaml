# The restart command only makes its broker reload the logging configuration.
#
# Why this exists: that erases the mark by which a roll without agents recognizes a restart.
format: 1
name: roll-without-agents-meets-a-reload
about: A reload of the logging configuration does not count as a restart.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 150s}
nodes: {count: 6, racks: 3, config: {act: on-events, recover_after: 15m}}
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  orders/3 1MB n4 n5 n6
  orders/4 1MB n5 n6 n1
  orders/5 1MB n6 n1 n2
brokers: {like: kafka, needs: 2, spread: true, quorum: [n1, n2, n3], agentless: all}
timeline:
  - {at: 40s, roll: {nodes: all, by: rack, restarts: logging, timeout: 70s}}
expect:
  always: [stops-unnoticed]
  measure: {rolled: "== 2", objections: "== 1"}
