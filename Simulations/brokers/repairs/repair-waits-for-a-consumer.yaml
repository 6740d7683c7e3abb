# A server with a durable, unreplicated consumer is down for longer than the recovery delay. All agents restart, and then it returns.
#
# Why this exists: the repair removed the server from the stream, and NATS created the consumer again without its position.
format: 1
name: repair-waits-for-a-consumer
about: A repair that would erase a consumer's position waits, and other streams are repaired.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 240s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1MB n1 n2 n3
  logs/0 1MB n1 n2 n3
brokers: {like: nats, lone_consumers: {nodes: n3, topics: [orders]}}
timeline:
  - {at: 30s, for: 150s, crash: n3}
  - {at: 90s, set-weight: {nodes: n1, weight: 1}}
  - {at: 100s, set-weight: {nodes: n2, weight: 1}}
  - {at: 110s, set-weight: {nodes: n4, weight: 1}}
expect:
  eventually:
    - {reports: data-loss, about: n3 orders/0/n3, at: [n1, n2, n4, n5], within: 50s, after: 30s}
    - {replicas: 1, at: n3, within: 50s, after: 30s}
    - {reports: data-loss, about: n3 orders/0/n3, at: [n1, n2, n4, n5], within: 20s, after: 150s}
    - {says: it is healthy, within: 50s, after: 180s}
  measure: {moves: "== 1"}
