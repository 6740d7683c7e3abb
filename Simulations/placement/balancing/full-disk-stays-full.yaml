# Forty partitions begin on two of five brokers. Other data fills the disk of a broker that holds none.
#
# Why this exists: the relief of that disk had nothing to move, and no other balancing was proposed.
format: 1
name: full-disk-stays-full
about: A disk that no move can relieve does not stop the balancing of the others.
seeds: {count: 3, first: 1}
voters: [n1, n2, n3]
run: {until: 300s}
nodes: {count: 5, config: {act: on-events, balance: load}}
topics:
  - {name: orders, partitions: 40, replicas: 2, size: 20MB}
brokers: {like: kafka, disk: 10GB}
timeline:
  - {at: 1s, for: 298s, broker-fault: {nodes: n5, how: disk-fills}}
  - {at: 120s, approve: {}}
expect:
  eventually:
    - {replicas: "<= 22", at: [n1, n2], within: 150s, after: 120s}
