# Four large partitions cannot be spread evenly over three nodes. The traffic of the other partitions swings widely.
#
# Why this exists: each attempt to rebalance the disks moved leaders instead, which interrupts the producers.
format: 1
name: leaders-stay-beside-uneven-disks
about: Balanced leaders stay while rebalancing finds nothing to copy.
seeds: {count: 3, first: 1}
run: {warmup: 300s, until: 1200s}
nodes: {count: 3, config: {balance: load, balance_after: 20s, probe: 5s}}
voters: [n1]
topics:
  - {name: archive, partitions: 4, replicas: 1, size: 10GB, traffic: 1kB/s}
  - {name: clicks, partitions: 1, replicas: 3, size: 100MB, traffic: 6MB/s}
  - {name: orders, partitions: 17, replicas: 3, size: 100MB, traffic: 1MB/s, swing: 90%, day: 30m}
expect:
  measure:
    leader_changes: "== 0"
