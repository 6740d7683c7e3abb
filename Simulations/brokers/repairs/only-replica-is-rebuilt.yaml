# The only replica on a RabbitMQ node crashes, and there is no other node.
#
# Why this exists: the node counted as unreachable, so it could not take the new replica.
format: 1
name: only-replica-is-rebuilt
about: A broker whose only replica has crashed is still a target.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 3, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, broker-fault: {nodes: n3, how: replica-stops}}
expect:
  eventually:
    - {reports: replica-down, about: orders/0 n3, within: 6s, after: 30s}
    - {partitions: replicated, within: 25s, after: 50s}
