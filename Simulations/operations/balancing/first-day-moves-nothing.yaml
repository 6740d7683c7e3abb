# Agents start beside a healthy cluster whose partitions are all on three of five brokers. The agent beside one of the
# empty brokers starts a minute after the others.
#
# Why this exists: a minute after their start, agents had moved partitions that an operator had placed on purpose.
format: 1
name: first-day-moves-nothing
about: With on-events, agents that start beside a healthy cluster only propose.
seeds: {count: 5, first: 1}
run: {until: 120s}
nodes:
  count: 5
  config: {act: on-events, expected_members: 4}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10MB}
brokers: {like: kafka, agentless: n5}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, restart: n5}
expect:
  eventually:
    - {says: it proposes 14 copies, within: 30s, after: 60s}
  measure:
    changes: "== 0"
