# A queue wants four members. One of three nodes dies and is replaced, and stays in the member list.
#
# Why this exists: status counted the dead node and the planner did not, so the queue was under-replicated without a reason.
format: 1
name: dead-node-without-replicas
about: The coordinator explains a replica that only a dead node could hold.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 3, config: {act: on-events, recover_after: 10s}}
voters: [n1]
topics: |
  orders/0 1MB n1 n2 n3 wants=4
brokers: {foreign: true}
timeline:
  - {at: 21s, crash: n3}
  - {at: 45s, join: 1}
expect:
  eventually:
    - {reports: not-enough-nodes, about: 4, at: n1, within: 5s, after: 85s}
