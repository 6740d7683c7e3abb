# A broker crashes twice, and then an operator restarts it and another one.
#
# Why this exists: a roll waits until a node has its leaders back, and a flapping node gets none.
format: 1
name: roll-passes-flapping-node
about: A roll does not wait for the leaders of a flapping node.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n2}
  - {at: 70s, for: 15s, broker-crash: n2}
  - {at: 100s, roll: {nodes: [n2, n3], down: 5s}}
expect:
  measure: {objections: "== 0", rolled: "== 2"}
