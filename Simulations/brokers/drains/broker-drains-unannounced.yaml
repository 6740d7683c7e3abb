# RabbitMQ transfers a node's leaders by itself, before its agent reports that it is drained.
#
# Why this exists: those elections are no votes against the node, so it gets its leaders back.
format: 1
name: broker-drains-unannounced
about: RabbitMQ drains a node without `muster maintenance`, and revives it.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n3 n1 n2
  orders/1 1MB n3 n2 n1
  orders/2 1MB n3 n2 n1
  orders/3 1MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 25s, for: 30s, broker-drain: n3}
expect: {measure: {displaced: == 0}}
