# A node crashes twice, and then another one is lost. One partition can only be repaired on the first.
#
# Why this exists: a replica on a flapping node is better than none, but that is no reason to give it the other partitions.
format: 1
name: flapping-node-is-last-resort
about: A flapping node gets only the replicas that no other node can take.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 5, config: {act: on-events, recover_after: 40s}}
voters: [n1, n2, n3]
topics: |
  narrow/0 10MB n1 n2 n4 within=n1,n2,n4,n5
  orders/0 10MB n1 n2 n4
  orders/1 10MB n1 n2 n4
  orders/2 10MB n1 n2 n4
  orders/3 10MB n1 n2 n4
  logs/0 10MB n1 n3 n5
  logs/1 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n5}
  - {at: 70s, for: 15s, broker-crash: n5}
  - {at: 100s, crash: n4}
expect:
  eventually:
    - {partitions: replicated, within: 30s, after: 150s}
    - {replicas: 2, at: n5, within: 1s, after: 195s}
