# A broker crashes twice, and waits for its leaders. Another node has no replicas.
#
# Why this exists: proposals wait until all leaders are back, and those of a flapping node may take hours.
format: 1
name: rebalance-beside-flapping-node
about: A flapping node does not hold up a rebalance of the others.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
  orders/3 10MB n1 n2 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n2}
  - {at: 70s, for: 15s, broker-crash: n2}
  - {at: 110s, approve: {}}
expect:
  eventually:
    - {replicas: ">= 2", at: n4, within: 15s, after: 110s}
