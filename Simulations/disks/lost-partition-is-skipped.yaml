# A disk fails. It had replicas of a topic with two, and of a topic with one.
#
# Why this exists: the partitions that cannot be rebuilt kept the others on one copy.
format: 1
name: lost-partition-is-skipped
about: The drain of a failed disk rebuilds what it can, and then fails.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 200s, data: in-place}
nodes: {count: 3}
topics: |
  orders/0 20MB n1 n2
  orders/1 20MB n1 n2
  scratch/0 20MB n2
  scratch/1 20MB n2
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, disks: {sizes: [2GB, 2GB]}}
timeline:
  - {at: 20s, broker-fault: {nodes: n2, how: disk-fails}}
  - {at: 70s, command: {drain: n2, disk: /d2}}
expect:
  always: [plan-is-kept]
  measure: {moves: "== 1", objections: "== 1"}
