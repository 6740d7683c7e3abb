# The cluster is uneven, and Kafka has cordoned a broker that has a replica of every partition.
#
# Why this exists: Kafka refuses each list that keeps that broker, so a proposal would have only moves that fail.
format: 1
name: no-balance-beside-a-cordoned-broker
about: A rebalance is refused while a broker that Kafka has cordoned has replicas.
seeds: [1]
run: {warmup: 5s, until: 60s, data: in-place}
nodes: {count: 4}
topics: |
  orders/0 5MB n1 n2
  orders/1 5MB n1 n2
  orders/2 5MB n1 n2
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s}
timeline:
  - {at: 10s, broker-drain: n2}
  - {at: 20s, command: rebalance}
expect:
  measure: {moves: "== 0", objections: "== 1"}
