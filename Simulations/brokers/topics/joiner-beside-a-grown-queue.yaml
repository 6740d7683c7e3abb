# An operator has given each queue a fourth member. Then a node joins.
#
# Why this exists: every move to a new node was permitted, also one that removed two replicas for it.
format: 1
name: joiner-beside-a-grown-queue
about: A new node does not shrink a queue that an operator has grown.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 300s}
nodes: {count: 5, config: {act: on-events, balance: load, recover_after: 15s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, grow: orders}
  - {at: 40s, join: 1}
expect:
  measure:
    resized: "== 0"
    moves: "> 0"
