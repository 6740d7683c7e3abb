# Groups have two replicas. One node dies, and then the other one, while the first is about to be replaced.
#
# Why this exists: a copy needs a node that has the data. The planner used to count on the second node as long as it could
# still come back. So it listed copies that could not begin, and operators waited for them instead of starting the node.
format: 1
name: both-replicas-go
about: No plan lists a copy for a partition without a live replica.
seeds: {count: 10, first: 1}
run: {warmup: 30s, until: 170s}
nodes: {count: 5, racks: 5, config: {recover_after: 30s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 2}
timeline:
  - {at: 60s, crash: n5}
  - {at: 120s, crash: n4}
expect:
  never:
    - {plan: copies, by: all, from: 60s}
