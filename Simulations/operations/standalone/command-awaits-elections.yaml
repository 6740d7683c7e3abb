# The last copies of a rebalance without agents finish within one poll.
#
# Why this exists: no election can be requested in that poll yet, and the command must not take that for being done.
format: 1
name: command-awaits-elections
about: A rebalance without agents exits only after its last election.
seeds: [1099511628021]
run: {warmup: 5s, until: 43s, ends: settled}
nodes: {count: 7, racks: 3, config: {stall_after: 40s, scale: 400, balance: counts}}
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  orders/3 1MB n4 n5 n6
  orders/4 1MB n1 n2 n3
  orders/5 1MB n2 n3 n4
  orders/6 1MB n3 n4 n5
  orders/7 1MB n4 n5 n6
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n1 n2 n3
  logs/5 1MB n2 n3 n4
  logs/6 1MB n3 n4 n5
  carts/0 20MB n1 n2 n3
  carts/1 20MB n2 n3 n4
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, spread: true, disk: 100GB, spare: 15MB/s}
timeline:
  - {at: 30s, command: rebalance}
expect: {always: [green-is-true]}
