# A follower is catching up for minutes, and its agent crashes.
#
# Why this exists: only replicas in sync would show that its broker runs, so the follower would be replaced.
format: 1
name: agent-lost-beside-a-lagging-broker
about: A broker that is catching up keeps its replica without its agent.
run: {warmup: 10s, until: 160s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, report_patience: 10s}}
voters: [n1, n2, n4]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 14s, broker-slow: {nodes: n3, factor: 4x}}
  - {at: 15s, append: {topic: orders, bytes: 250MB}}
  - {at: 30s, agent-crash: n3}
expect:
  measure: {moves: == 0}
