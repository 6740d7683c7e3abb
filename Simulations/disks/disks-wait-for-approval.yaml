# The disks of three brokers are uneven, and nobody approves the proposal.
#
# Why this exists: moves between disks follow the same rules as those between brokers.
format: 1
name: disks-wait-for-approval
about: Agents only propose to balance disks.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 150s, data: in-place}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 70, replicas: 3, size: 20MB}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1100MB, 1100MB, 1100MB], weights: [9, 4, 1]}
expect:
  measure:
    disk_moves: "== 0"
