# Another tool reassigns a partition just after a drain without agents has planned its move.
#
# Why this exists: the planned receiver suits the former replicas, and shares a rack with the new ones.
format: 1
name: command-meets-a-reassignment
about: A move whose partition has changed is planned again.
seeds: [9300957]
run: {warmup: 5s, until: 41s, ends: settled}
nodes: {count: 5, racks: 2, config: {stall_after: 40s, scale: 1, balance: load}}
topics: |
  orders/0 400MB n1 n2 n3
  orders/1 400MB n2 n3 n4
  orders/2 400MB n1 n2 n3
  orders/3 400MB n2 n3 n4
  orders/4 400MB n1 n2 n3
  orders/5 400MB n2 n3 n4
  orders/6 400MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n1 n2 n3
  logs/3 1MB n2 n3 n4
  logs/4 1MB n1 n2 n3
  carts/0 20MB n1 n2 n3
  carts/1 20MB n2 n3 n4
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s, spread: true, disk: 100GB}
timeline:
- {at: 30s, command: {drain: n2}}
- {at: 30s, reassign: logs}
expect: {always: [replicas-in-distinct-racks]}
