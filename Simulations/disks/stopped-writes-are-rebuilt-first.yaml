# A disk fails. It had a large partition that still takes writes, and a small one that no longer does. Copies are slow.
#
# Why this exists: the drain of the disk made its copies in the order of their names.
format: 1
name: stopped-writes-are-rebuilt-first
about: The drain of a failed disk is a repair, which begins with the partitions that refuse writes.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 200s, data: in-place}
nodes: {count: 4, config: {copy_rate: 1MB/s}}
topics: |
  archive/0 60MB n1 n2 n3
  orders/0 10MB n1 n2
brokers: {like: kafka, agentless: all, needs: 2, bandwidth: 100MB/s, disks: {sizes: [2GB, 2GB], weights: [0, 1]}}
timeline:
  - {at: 20s, broker-fault: {nodes: n2, how: disk-fails}}
  - {at: 40s, command: {drain: n2, disk: /d2}}
expect:
  always: [plan-is-kept]
  measure: {unwritable: "<= 40", undrained: "== 0", objections: "== 0"}
