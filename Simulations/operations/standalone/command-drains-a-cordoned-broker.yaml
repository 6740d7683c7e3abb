# An operator cordons a Kafka broker that leads a large partition, and then drains it. A second drain would keep another cordoned
# broker.
#
# Why this exists: Kafka refuses every new list of replicas that has a cordoned broker, also one that only moves the leader.
format: 1
name: command-drains-a-cordoned-broker
about: A cordoned broker can be drained, and a drain that would keep one is refused.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 240s}
nodes: {count: 6}
topics: |
  orders/0 100MB n2 n1 n3
  logs/0 100MB n4 n5 n1
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s}
timeline:
  - {at: 10s, broker-drain: n2}
  - {at: 10s, broker-drain: n5}
  - {at: 40s, command: {drain: n2}}
  - {at: 80s, command: {drain: n4}}
expect:
  always: [plan-is-kept]
  eventually:
    - {replicas: 0, at: n2, within: 20s, after: 40s}
  measure: {objections: "== 1"}
