# A node is drained while the only broker of the free rack answers its polls late.
#
# Why this exists: the drain put the replica into an occupied rack, where it stayed.
format: 1
name: drain-waits-for-a-slow-rack
about: A drain waits for the free rack, and ends once its broker answers in time.
seeds: [1202873266]
run: {warmup: 30s, until: 180s}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 40s, stall_after: 40s, act: on-events, scale: 400}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 42s, for: 60s, adapter-slow: {nodes: n3, polls: 15000ms}}
- {at: 47s, direct: {drain: n5}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
  - {replicas: 0, at: n5, within: 60s, after: 102s}
  - {replicas: 5, at: n3, within: 60s, after: 102s}
