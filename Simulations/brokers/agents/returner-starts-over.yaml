# A node is cut off until the others declare it dead. When it returns, it forgets them and learns of them again. One of them
# has a failed disk.
#
# Why this exists: it knew no partition then, and said that the cluster was healthy.
format: 1
name: returner-starts-over
about: A node that has forgotten the cluster is not healthy until it knows it again.
seeds: {count: 10, first: 1}
run: {until: 60s}
nodes: {count: 4, racks: 2}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 1, size: 10MB}
brokers: {like: kafka, cancels: true, disk: 100GB}
timeline:
  - {at: 20s, for: 37s, broker-fault: {nodes: n1, how: disk-fails}}
  - {at: 36s, for: 14s, cut: n4 <-> *}
expect:
  always: [green-is-true]
