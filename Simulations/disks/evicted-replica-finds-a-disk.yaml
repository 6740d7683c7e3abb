# A disk is drained while the other one is full, and no other broker is free. Then the other disk gets room.
#
# Why this exists: the replica went on waiting for another broker.
format: 1
name: evicted-replica-finds-a-disk
about: A replica that no broker can take moves to a disk that gets room.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 300s, data: in-place}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 300MB}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1GB, 1GB]}
timeline:
  - {at: 40s, for: 150s, broker-fault: {nodes: n2, how: disk-fills}}
  - {at: 50s, direct: {drain: n2, disk: /d1, force: true}}
expect:
  measure:
    disk_moves: "== 1"
    undrained: "== 0"
