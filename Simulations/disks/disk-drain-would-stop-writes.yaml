# A topic has one replica and a minimum of two, so a copy to another broker stops its writes. Its replica fits on no other disk.
#
# Why this exists: agents accepted this drain, although they refuse that of the whole broker.
format: 1
name: disk-drain-would-stop-writes
about: Agents refuse the drain of a disk that would stop writes.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 200s, data: in-place}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 1, size: 400MB}
brokers: {like: kafka, spread: true, bandwidth: 20MB/s, needs: 2, caps_needs: true, disks: {sizes: [4GB, 700MB], weights: [1, 1]}}
timeline:
  - {at: 60s, direct: {drain: n2, disk: /d1}}
expect:
  always: [writes-kept]
  measure: {objections: "== 1", unwritable: "== 0"}
