# An operator approves a proposal that fills two nodes. Soon afterwards one of these is cordoned.
#
# Why this exists: the operator has approved a balance that cannot be reached any more. The rest of its moves would make
# another one, which nobody has seen.
format: 1
name: approval-is-void
about: An approval is void once the nodes have changed.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 280s}
nodes:
  count: 5
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 400MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, approve: {}}
  - {at: 123s, direct: {cordon: n5}}
expect:
  eventually:
    - {reports: void, about: settings, within: 20s, after: 123s}
    - {says: it proposes, within: 60s, after: 160s}
  measure:
    moves: "<= 4"
