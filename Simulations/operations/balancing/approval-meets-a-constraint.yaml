# An operator reads a proposal that fills two empty nodes. Before the approval, the topic is forbidden to use one of them.
#
# Why this exists: the old proposal stood, and its approval copied to the forbidden node or did nothing, again and again.
format: 1
name: approval-meets-a-constraint
about: A changed constraint replaces the proposal.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 300s}
nodes:
  count: 5
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 40MB, constraints: {exclude: [n5]}}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, declare: orders}
  - {at: 140s, approve: {}}
expect:
  always: [no-harm]
  eventually:
    - {says: it proposes 14 copies, within: 5s, after: 110s}
    - {says: it proposes 9 copies, within: 15s, after: 120s}
    - {replicas: 9, at: n4, within: 100s, after: 140s}
