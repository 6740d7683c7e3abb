# Each adapter shows only the groups of its own node. The only group needs all three members for writes.
#
# Why this exists: an agent outside the group knew no minimum, and said that a member could stop.
format: 1
name: stop-of-unseen-group
about: An agent whose broker does not show a node's groups does not say that the node can stop.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 90s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 3, shows_all: false}
expect:
  always: [stops-unnoticed]
