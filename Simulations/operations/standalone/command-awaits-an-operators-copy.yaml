# An operator reassigns a partition a moment before a drain without agents does, and to the same broker.
#
# Why this exists: the drain let that copy replace its own broker, so the operator's replica stayed where it was.
format: 1
name: command-awaits-an-operators-copy
about: A drain leaves an operator's reassignment alone.
seeds: [5100787]
run: {until: 60s, ends: settled}
nodes: {count: 5, racks: 2}
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n2 n3 n4
  orders/2 100MB n1 n2 n3
  orders/3 100MB n2 n3 n4
  orders/4 100MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n1 n2 n3
  logs/3 1MB n2 n3 n4
  logs/4 1MB n1 n2 n3
  carts/0 20MB n1 n2 n3
  carts/1 20MB n2 n3 n4
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, spread: true, needs: 2, disk: 100GB}
timeline:
  - {at: 5s, command: {drain: n2}}
  - {at: 7s, reassign: orders}
expect:
  always: [no-harm]
  eventually: [{replicas: 0, at: n2, within: 50s, after: 7s}]
