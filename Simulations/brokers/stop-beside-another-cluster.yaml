# A node restarts. Meanwhile another broker falls into a cluster of its own, so that for a moment the third one cannot
# tell which of the two is the stranger.
#
# Why this exists: the look of the third agent then showed no group, and it said that the first node could stop, whose
# broker was back and needed.
format: 1
name: stop-beside-another-cluster
about: An agent whose broker seems to be of another cluster does not say that a member can stop.
seeds: {count: 20, first: 1}
run: {until: 100s}
nodes:
  count: 3
  racks: 3
  config: {recover_after: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 2}
  - {name: logs, partitions: 3, replicas: 3}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 37s, stop-when-safe: {nodes: n1, down: 5s}}
  - {at: 41s, for: 40s, broker-fault: {nodes: n2, how: other-cluster}}
expect:
  always: [stops-unnoticed]
