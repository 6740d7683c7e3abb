# An operator approves moves between disks while the coordinator waits for the cluster to stabilize.
#
# Why this exists: the agents began at once, so the coordinator found its proposal changed, and ended the approval.
format: 1
name: agents-start-before-the-coordinator
about: An approval holds although agents act on it before the coordinator does.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 300s, data: in-place}
nodes: {count: 3, config: {act: on-events, stabilize: 10s, copy_rate: 10MB/s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 70, replicas: 3, size: 20MB}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1100MB, 1100MB, 1100MB], weights: [9, 4, 1]}
timeline:
  - {at: 69500ms, broker-fault: {nodes: n3, how: alarm}, for: 6s}
  - {at: 76s, approve: {after: 1s}}
expect:
  measure:
    disk_spread: "<= 5"
    disk_moves: "== 60"
    leftovers: "== 0"
