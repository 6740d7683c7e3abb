# An operator cancels the move of one partition, which is being copied to another disk.
#
# Why this exists: the coordinator has no goal for that partition, so the order was refused.
format: 1
name: one-disk-move-is-cancelled
about: The cancellation of a partition stops its move between disks.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 300s, data: in-place}
nodes: {count: 3, config: {act: on-events, copy_rate: 5MB/s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 600MB}
brokers: {like: kafka, spread: true, bandwidth: 100MB/s, disks: {sizes: [1GB, 1GB]}}
timeline:
  - {at: 50s, direct: {drain: n2, disk: /d1}}
  - {at: 70s, direct: {cancel: orders/0}}
expect:
  measure: {objections: "== 0", disk_moves: "== 0", leftovers: "== 0"}
