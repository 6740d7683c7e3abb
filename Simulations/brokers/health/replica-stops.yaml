# The process of one replica ends, while its broker and all other replicas run on. Then an operator wants to stop another
# node.
#
# Why this exists: the replica had as many entries as its leader, so it counted as in sync. Muster said "can stop", and the
# queue lost its majority.
format: 1
name: replica-stops
about: A stopped replica is not in sync, and holds up the stop of another one.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 110s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, for: 40s, broker-fault: {nodes: n3, how: replica-stops}}
  - {at: 56s, stop-when-safe: {nodes: n2, down: 5s}}
expect:
  always: [green-is-true, stops-unnoticed]
  never:
    - {member: n2, is: left, from: 50s, to: 90s}
  eventually:
    - {partitions: replicated, within: 18s, after: 90s}
