# The only broker of a rack is drained, so every partition gets two replicas in another rack.
#
# Why this exists: status said only "healthy", and the loss of one rack then stopped writes.
format: 1
name: rack-becomes-critical
about: Status warns while the loss of one rack would stop writes.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 5, racks: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
timeline:
  - {at: 5s, create: orders}
  - {at: 30s, direct: {drain: n3, careful: true}}
expect:
  eventually:
    - {reports: rack-loss-stops-writes, about: orders/0 5, at: all, within: 60s, after: 30s}
