# One disk of each broker is 90 % full, and nobody approves anything.
#
# Why this exists: a broker fails when one of its disks is full.
format: 1
name: filling-disk-is-relieved-at-once
about: Agents relieve a filling disk without approval, and without the usual wait.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 150s, data: in-place}
nodes: {count: 3, config: {act: on-events, balance_after: 1h}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 70, replicas: 3, size: 20MB}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1GB, 1GB, 1GB], weights: [9, 4, 1]}
expect:
  measure:
    disk_spread: "<= 5"
    leftovers: "== 0"
