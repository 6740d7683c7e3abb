# An operator has given each queue a fourth member, and Muster rebalances without approval. A node joins.
#
# Why this exists: with `act: always`, Muster deleted the replicas that the operator had added.
format: 1
name: grown-queue-stays-grown
about: Replicas that an operator has added stay, also if rebalancing needs no approval.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 150s}
nodes: {count: 5, config: {act: always}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, spread: true}
timeline:
  - {at: 15s, grow: orders}
  - {at: 40s, join: 1}
expect:
  eventually:
    - {replicas: ">= 4", at: all, within: 60s, after: 80s}
  measure:
    resized: "== 0"
    moves: "> 0"
