format: 1
name: command-is-blamed-for-a-crowded-rack
about: The check should not blame a drain for two replicas that already shared a rack.
seeds: [1099511628317]
run: {warmup: 5s, until: 61s, ends: settled}
nodes: {count: 7, racks: 3, config: {stall_after: 40s, scale: 400, balance: load}}
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n2 n3 n4
  orders/2 100MB n3 n4 n5
  orders/3 100MB n4 n5 n6
  orders/4 100MB n1 n2 n3
  orders/5 100MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n1 n2 n3
  logs/5 1MB n2 n3 n4
  logs/6 1MB n3 n4 n5
  carts/0 20MB n1 n2 n3
  carts/1 20MB n2 n3 n4
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, spread: true, spare: 15MB/s}
timeline:
- {at: 30s, command: {drain: n2}}
- {at: 48s, create: carts}
expect: {always: [replicas-in-distinct-racks]}
