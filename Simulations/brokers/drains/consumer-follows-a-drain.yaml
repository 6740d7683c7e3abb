# A running server with a durable, unreplicated consumer is drained, and then lost.
#
# Why this exists: a move keeps the consumer's position, so it must not wait.
format: 1
name: consumer-follows-a-drain
about: A drain moves a consumer, and nothing waits for its former server.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1MB n1 n2 n3
  logs/0 1MB n1 n2 n3
brokers: {like: nats, lone_consumers: {nodes: n3, topics: [orders]}}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 70s, crash: n3}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 35s, after: 30s}
    - {partitions: replicated, within: 20s, after: 100s}
