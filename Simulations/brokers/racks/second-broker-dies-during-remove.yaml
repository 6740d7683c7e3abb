# A second broker dies just as `remove` begins without agents.
#
# Why this exists: Kafka refuses changes until it has elected new leaders, which says nothing against the targets.
format: 1
name: second-broker-dies-during-remove
about: A repair without agents uses the free rack, also when a second broker dies.
seeds: [1099511628279]
run: {warmup: 5s, until: 50s, ends: settled}
nodes: {count: 6, racks: 3, config: {stall_after: 40s, scale: 1, balance: counts}}
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n1 n2 n3
  logs/4 1MB n2 n3 n4
  logs/5 1MB n3 n4 n5
  carts/0 20MB n1 n2 n3
  carts/1 20MB n2 n3 n4
brokers:
  like: kafka
  agentless: all
  bandwidth: 100MB/s
  spread: true
  disk: 100GB
  spare: 15MB/s
timeline:
- {at: 10s, broker-crash: n2}
- {at: 30s, command: {remove: n2}}
- {at: 30s, for: 100s, broker-crash: n3}
expect: {always: [replicas-in-distinct-racks]}
