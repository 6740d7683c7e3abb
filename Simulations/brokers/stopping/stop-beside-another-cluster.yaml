# A node restarts. Meanwhile another broker falls into a cluster of its own, so that for a moment the third one cannot
# tell which of the two is the stranger.
#
# Why this exists: the look of the third agent then showed no group, and it said that the first node could stop, whose
# broker was back and needed.
format: 1
name: stop-beside-another-cluster
about: An agent whose broker seems to be of another cluster does not say that a member can stop.
seeds: {count: 20, first: 7000278}
run: {until: 60s}
nodes: {count: 3, racks: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, cancels: true, disk: 100GB}
timeline:
  - {at: 2s, for: 9s, crash: n1}
  - {at: 19s, stop-when-safe: {nodes: n3, down: 5s}}
  - {at: 28s, for: 7s, broker-fault: {nodes: n2, how: other-cluster}}
expect:
  always: [stops-unnoticed]
