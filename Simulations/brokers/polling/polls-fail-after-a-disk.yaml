# A broker's disk fails. Before its replicas are rebuilt, its agent cannot poll it for five seconds.
#
# Why this exists: whenever a node's reports were incomplete for a moment, its lost replicas waited for recover_after again.
format: 1
name: polls-fail-after-a-disk
about: The replicas of a lost disk wait for recover_after once.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 2s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, broker-fault: {nodes: n4, how: disk-fails}}
  - {at: 80s, for: 5s, broker-fault: {nodes: n4, how: adapter-fails}}
expect:
  eventually:
    - {partitions: replicated, within: 80s, after: 50s}
