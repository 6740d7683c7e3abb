# A node hands its leaders over. One of those that have taken them hands over, too, before the first is back.
#
# Why this exists: the second node would get back what it had only borrowed.
format: 1
name: two-hand-overs-overlap
about: Each partition returns to the node that led it first.
seeds: {count: 5, first: 1}
run: {warmup: 35s, until: 200s}
nodes: {count: 6, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, direct: {maintenance: n1, lasts: 60s}}
  - {at: 60s, direct: {maintenance: n2, lasts: 80s}}
expect:
  measure:
    displaced: "== 0"
    reordered: "== 0"
