# Balancing replaces both replicas of a stream, and an operator rolls that back. The server replaces one member at a time.
#
# Why this exists: the first move back still had a member that was to go. So it was cancelled and begun again, for ever.
format: 1
name: rollback-in-two-moves
about: A rollback ends although it takes two moves of one group.
seeds: {count: 10, first: 1}
run: {until: 100s}
nodes:
  count: 5
  config: {recover_after: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 2, size: 100MB}
  - {name: logs, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 31907ms, direct: rollback}
  - {at: 52323ms, direct: resume}
expect:
  always: [plan-settles, no-harm]
  eventually:
    - {partitions: replicated, within: 40s, after: 60s}
