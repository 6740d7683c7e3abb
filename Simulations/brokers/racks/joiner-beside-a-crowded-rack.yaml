# A broker joins while some partitions have both replicas in one rack.
#
# Why this exists: these replicas were placed with only the new broker in mind, and one had to move again.
format: 1
name: joiner-beside-a-crowded-rack
about: Replicas leave a crowded rack in one move, also while a new broker is filled.
seeds: {count: 1, first: 1}
run: {warmup: 30s, until: 160s}
nodes: {count: 6, racks: 3, config: {act: on-events, balance: load, balance_after: 60s}}
voters: [n1, n2, n3]
topics: |
  orders/0 50MB n1 n4
  orders/1 50MB n1 n4
  orders/2 50MB n1 n4
  orders/3 50MB n4 n5
  orders/4 200MB n3 n4
  orders/5 50MB n2 n3
  orders/6 200MB n4 n2
  orders/7 200MB n5 n6
  orders/8 100MB n4 n3
  orders/9 50MB n3 n1
  orders/10 100MB n4 n2
  orders/11 200MB n5 n2
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 33s, direct: pause}
  - {at: 35s, join: 1}
  - {at: 45s, set-act: {nodes: all, act: always}}
  - {at: 50s, direct: resume}
expect:
  always: [plan-settles]
  measure:
    moves: "<= 10"
