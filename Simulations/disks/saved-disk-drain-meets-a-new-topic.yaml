# The drain of a disk is saved. Before it is applied, a new topic gets replicas on that disk.
#
# Why this exists: the command exited with 0, and an operator would have removed the disk.
format: 1
name: saved-disk-drain-meets-a-new-topic
about: A saved drain fails if its disk is not empty in the end.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 200s, data: in-place}
nodes: {count: 3}
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 20MB}
  - {name: fresh, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, agentless: all, spread: true, bandwidth: 100MB/s, disks: {sizes: [2GB, 2GB], weights: [1, 1]}}
timeline:
  - {at: 20s, command: {save: {drain: n2, disk: /d2}}}
  - {at: 30s, create: fresh}
  - {at: 50s, command: apply}
expect:
  always: [green-is-true]
  measure: {disk_moves: ">= 1", objections: "== 1"}
