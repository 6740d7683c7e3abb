# One disk is 90 % full of other data. The two others are uneven, and nobody approves anything.
#
# Why this exists: only moves that relieve the full disk may start unasked.
format: 1
name: full-disk-cannot-be-relieved
about: A full disk without replicas starts no move between the others.
seeds: {count: 2, first: 1}
run: {warmup: 30s, until: 200s, data: in-place}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 40, replicas: 3, size: 20MB}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1GB, 1GB, 1GB], weights: [0, 7, 1], other: [900MB, 0B, 0B], deletes_after: 1s}
expect:
  measure:
    disk_moves: "== 0"
