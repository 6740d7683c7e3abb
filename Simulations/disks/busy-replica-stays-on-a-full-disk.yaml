# A disk is 97 % full, and its replicas get 3 MB/s each.
#
# Why this exists: retention pauses during a move, so the move would fill the disk that it is to relieve.
format: 1
name: busy-replica-stays-on-a-full-disk
about: No move starts whose source would fill meanwhile.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 200s, data: in-place}
nodes: {count: 3, config: {act: always, copy_rate: 5MB/s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 323MB, traffic: 3MB/s}
brokers:
  like: kafka
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1GB, 4GB], weights: [1, 0]}
expect:
  always: [no-harm, green-is-true]
  eventually:
    - {reports: disk-nearly-full, about: /d1, within: 10s, after: 30s}
  measure:
    disk_moves: "== 0"
