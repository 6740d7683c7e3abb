# A node with two replicas dies. One free node has capacity for one of them, and the other is flapping.
#
# Why this exists: the plan for the second replica did not know of the first, and sent both to the small node.
format: 1
name: last-resort-respects-capacity
about: A flapping node gets the replica that no other node has capacity for.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 5, config: {act: on-events, recover_after: 30s}, own: {n4: {capacity: 150MB}}}
voters: [n1, n2, n4]
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n2 n1 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n5}
  - {at: 80s, for: 15s, broker-crash: n5}
  - {at: 130s, crash: n3}
expect:
  eventually:
    - {partitions: replicated, within: 55s, after: 160s}
  measure: {disk_peak: "< 100%"}
