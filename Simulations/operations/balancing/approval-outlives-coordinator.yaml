# An operator approves a proposal. While its first replicas are copied, the coordinator's agent crashes.
#
# Why this exists: an approval that only the coordinator knew would end with it, and leave the cluster half balanced.
format: 1
name: approval-outlives-coordinator
about: The next coordinator makes the moves that an operator has approved.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 340s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 400MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, approve: {}}
  - {at: 125s, for: 20s, agent-crash: coordinator}
expect:
  eventually:
    - {replicas: "== 9", at: n4, within: 10s, after: 330s}
  measure:
    moves: "== 9"
    objections: "== 0"
