# One of three Kafka brokers is lost, and a topic has three replicas.
#
# Why this exists: no broker can take the lost replicas, so `remove` is a dead end. Only a lower replication factor helps.
format: 1
name: command-has-no-broker-left
about: Commands refuse what they cannot finish, and lead to one that works.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 200s}
nodes: {count: 3}
topics: |
  orders/0 20MB n1 n2 n3
  orders/1 20MB n2 n3 n1
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s}
timeline:
  - {at: 10s, broker-crash: n3}
  - {at: 40s, command: rebalance}
  - {at: 50s, command: {remove: n3}}
  - {at: 150s, command: {topic: orders, replicas: 2}}
expect:
  always: [plan-is-kept, remedies-work]
  eventually:
    - {replicas: 0, at: n3, within: 15s, after: 150s}
  measure: {objections: "== 2"}
