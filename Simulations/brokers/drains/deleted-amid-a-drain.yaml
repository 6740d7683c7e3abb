# A topic is deleted while a drain moves it, and while two brokers restart.
#
# Why this exists: the moves of a deleted group have not failed, and the old reports of a restarting agent do not bring it back.
format: 1
name: deleted-amid-a-drain
about: A topic that is deleted amid moves and restarts leaves nothing behind.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 6m}
nodes: {count: 6, racks: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 20MB}
  - {name: logs, partitions: 6, replicas: 3, size: 400MB}
brokers: {like: kafka, needs: 2, quorum: [n1, n2, n3], tell_racks: true}
timeline:
  - {at: 150s, direct: {drain: n4}}
  - {at: 152s, stop-when-safe: {nodes: [n5, n3], down: 20s}}
  - {at: 165s, delete: logs}
expect:
  eventually:
    - {replicas: 0, at: n4, within: 150s, after: 165s}
    - {partitions: replicated, within: 150s, after: 200s}
