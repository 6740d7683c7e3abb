# A node returns from maintenance, and does not reach one of the others yet. RabbitMQ's adapter refuses to let it lead.
#
# Why this exists: after a refusal of a few seconds the node counted as having its leaders back, and never got them.
format: 1
name: return-is-refused-for-a-moment
about: A leader returns although the broker refuses that at first.
seeds: {count: 5, first: 1}
run: {warmup: 35s, until: 130s}
nodes: {count: 3, config: {act: on-events, stabilize: 2s}}
voters: [n2]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 40s, direct: {maintenance: n1, lasts: 30s}}
  - {at: 65s, for: 25s, cut: "n1 <-> n3"}
expect:
  measure:
    displaced: "== 0"
