# A broker joins a cluster whose load is uneven, but has not been so for `balance_after`.
#
# Why this exists: the new broker's claim also moved replicas between the old ones, without that delay.
format: 1
name: joiner-leaves-the-others-alone
about: A join moves replicas only to the new broker.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 120s}
nodes: {count: 4, config: {act: always, balance: load}}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2
  orders/1 100MB n1 n2
  orders/2 100MB n1 n2
  orders/3 100MB n1 n2
  orders/4 100MB n1 n2
  orders/5 100MB n1 n2
  orders/6 100MB n1 n2
  orders/7 100MB n1 n2
  orders/8 100MB n3 n4
  orders/9 100MB n3 n4
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, join: 1}
expect:
  eventually:
    - {replicas: ">= 4", at: n5, within: 5s, after: 110s}
  measure:
    moves: "<= 5"
