# One of three nodes stops after its broker has crashed. After each look every agent is asked whether the others can stop.
#
# Why this exists: the cluster counted as having two nodes, so a group of three seemed to need only one other member.
format: 1
name: stop-beside-a-missing-voter
about: A voter counts for the majority that a stop must keep, even if its node has left.
seeds: {count: 10, first: 1}
run: {until: 85s}
nodes:
  count: 3
  racks: 3
  config: {recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 10MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35902ms, for: 29226ms, broker-fault: {nodes: n1, how: adapter-fails}}
  - {at: 53711ms, stop-when-safe: {nodes: n1, down: 5s}}
  - {at: 63611ms, for: 21592ms, broker-crash: n1}
expect:
  always: [stops-unnoticed]
