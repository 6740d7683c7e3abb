# Balancing replaces two replicas of some streams, and an operator rolls that back. The server replaces one member at a time.
#
# Why this exists: the first move back still had a member that was to go. So it was cancelled and begun again, for ever.
format: 1
name: rollback-in-two-moves
about: A rollback ends although it takes two moves of one group.
seeds: {count: 5, first: 1}
run: {until: 150s}
nodes:
  count: 7
  config: {recover_after: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 20MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 32s, direct: rollback}
  - {at: 100s, direct: resume}
expect:
  always: [plan-settles, no-harm]
  eventually:
    - {partitions: replicated, within: 40s, after: 110s}
