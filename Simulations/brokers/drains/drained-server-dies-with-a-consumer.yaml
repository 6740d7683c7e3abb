# A server dies while it is drained, before its durable, unreplicated consumer has moved. Later the operator follows the remedy.
#
# Why this exists: Muster removed the dead source of a running move, and with it the consumer's position.
# The stream has two replicas, because with three NATS drops the old one before its copy is complete.
format: 1
name: drained-server-dies-with-a-consumer
about: A move whose source dies with a consumer waits for the operator.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 400MB n1 n3
  logs/0 1MB n1 n2 n4
brokers: {like: nats, bandwidth: 10MB/s, lone_consumers: {nodes: n3, topics: [orders]}}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 45s, crash: n3}
  - {at: 150s, follow-remedies: {}}
expect:
  eventually:
    - {reports: data-loss, about: n3 orders/0/n3, at: [n1, n2], within: 20s, after: 120s}
    - {replicas: 0, at: n3, within: 50s, after: 150s}
    - {partitions: replicated, within: 50s, after: 150s}
