# An operator approves the proposal for uneven disks. A broker restarts during the moves.
#
# Why this exists: the agents make these moves themselves, without steps of the coordinator.
format: 1
name: approval-balances-disks
about: An approval evens out the disks, and leaves nothing behind.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 250s, data: in-place}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 70, replicas: 3, size: 20MB}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1100MB, 1100MB, 1100MB], weights: [9, 4, 1]}
timeline:
  - {at: 50s, approve: {after: 1s}}
  - {at: 58s, for: 20s, broker-crash: n2}
expect:
  measure:
    disk_spread: "<= 5"
    disk_moves: "== 60"
    leftovers: "== 0"
