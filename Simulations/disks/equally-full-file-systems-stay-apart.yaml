# Each of three file systems has two log directories. Two of them are equally full, and the third is nearly empty.
#
# Why this exists: four directories report the same free space, and the replicas of any two of them fit into it.
format: 1
name: equally-full-file-systems-stay-apart
about: Two file systems that are equally full do not count as one disk.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 200s, data: in-place}
nodes: {count: 3}
topics:
  - {name: orders, partitions: 60, replicas: 3, size: 20MB}
brokers:
  like: kafka
  agentless: all
  spread: true
  bandwidth: 100MB/s
  disks: {sizes: [1GB, 1GB, 1GB, 1GB, 1GB, 1GB], weights: [7, 7, 7, 7, 1, 1], shared: 3, deletes_after: 1s}
timeline:
  - {at: 40s, command: rebalance}
expect:
  always: [plan-is-kept]
  measure:
    disk_spread: "<= 5"
