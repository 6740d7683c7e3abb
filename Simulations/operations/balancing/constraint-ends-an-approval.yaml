# An operator approves a proposal that fills two empty nodes. Soon afterwards the topic is forbidden to use one of them.
#
# Why this exists: the approved moves that still wait would copy to the forbidden node, only to be moved off it again.
format: 1
name: constraint-ends-an-approval
about: An approval is void once a constraint has changed.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 280s}
nodes:
  count: 5
  config: {act: on-events, moves: 1}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 400MB, constraints: {exclude: [n4]}}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, approve: {}}
  - {at: 123s, declare: orders}
expect:
  eventually:
    - {reports: void, about: settings, within: 20s, after: 123s}
    - {says: it proposes, within: 100s, after: 160s}
  measure:
    moves: "<= 1"
