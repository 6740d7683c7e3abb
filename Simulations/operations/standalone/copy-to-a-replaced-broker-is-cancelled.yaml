# An operator reassigns a partition to a broker that a command is replacing.
#
# Why this exists: the command must leave that broker empty, so this is the one reassignment of another tool that it cancels.
format: 1
name: copy-to-a-replaced-broker-is-cancelled
about: A command cancels a copy to the broker that it empties.
seeds: [9301071]
run: {warmup: 5s, until: 94s, ends: settled}
nodes: {count: 7, racks: 3, config: {stall_after: 40s, scale: 4000, balance: counts}}
topics: |
  orders/0 400MB n1 n2 n3
  orders/1 400MB n2 n3 n4
  orders/2 400MB n3 n4 n5
  orders/3 400MB n4 n5 n6
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n1 n2 n3
  logs/5 1MB n2 n3 n4
  logs/6 1MB n3 n4 n5
  carts/0 20MB n1 n2 n3
  carts/1 20MB n2 n3 n4
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s, spread: true}
timeline:
- {at: 30s, command: {replace: n2, by: n7}}
- {at: 69s, reassign: orders}
expect: {always: [no-harm]}
