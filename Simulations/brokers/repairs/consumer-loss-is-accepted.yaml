# A server with a durable, unreplicated consumer is lost, while its agent runs. The operator follows the remedy.
#
# Why this exists: a repair that waits needs a command that ends the wait.
format: 1
name: consumer-loss-is-accepted
about: The recommended command accepts the loss of a consumer's position.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1MB n1 n2 n3
  logs/0 1MB n1 n2 n3
brokers: {like: nats, lone_consumers: {nodes: n3, topics: [orders]}}
timeline:
  - {at: 30s, broker-crash: n3}
  - {at: 90s, follow-remedies: {}}
expect:
  eventually:
    - {reports: data-loss, about: n3 orders/0/n3, within: 50s, after: 30s}
    - {partitions: replicated, within: 40s, after: 90s}
  measure: {remedies: "== 1"}
