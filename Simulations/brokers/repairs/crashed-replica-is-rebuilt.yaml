# One replica of a quorum queue crashes permanently. Its broker runs on, and there is no other node.
#
# Why this exists: the plan chose the same node again, and the move waited for the crashed replica.
format: 1
name: crashed-replica-is-rebuilt
about: A crashed replica is removed and added again.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 120s}
nodes: {count: 3, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 10MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, broker-fault: {nodes: n2, how: replica-stops}}
expect:
  never:
    - {plan: copies, by: all, from: 40s, to: 58s}
  eventually:
    - {partitions: replicated, within: 30s, after: 60s}
  measure:
    unwritable: "== 0"
