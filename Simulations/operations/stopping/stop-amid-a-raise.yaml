# A partition gets a second replica while one node is cut off. That node is asked whether the first replica can stop.
#
# Why this exists: its reports still showed a single replica, whose stop is allowed with a warning.
format: 1
name: stop-amid-a-raise
about: A node that has missed a raise of the factor does not allow a stop by the old one.
seeds: {count: 5, first: 1}
run: {until: 16s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 2, replicas: 1, size: 1MB}
brokers: {like: kafka, cancels: true, disk: 100GB}
timeline:
- {at: 5s, resize: {topic: orders, replicas: 2, lower: true}}
- {at: 5s, for: 12s, split: minority-third}
expect: {always: [stops-unnoticed]}
