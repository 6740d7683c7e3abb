# The coordinator's state disk is full when the operator declares a topic.
#
# Why this exists: the voters learnt who creates the partitions only from what the coordinator had saved, so the creation
# waited until that disk had space.
format: 1
name: coordinator-creates-without-its-disk
about: A topic is created although the coordinator cannot save.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 4, config: {stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
  - {name: audit, partitions: 4, replicas: 3, size: 1MB}
timeline:
  - {at: 35s, saves-fail: n1}
  - {at: 40s, declare: {topic: audit, through: n1}}
expect:
  eventually:
    - {partitions: replicated, within: 15s, after: 45s}
