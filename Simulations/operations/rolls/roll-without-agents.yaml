# A partition has two replicas in the third rack, and the controller quorum two members in the first.
#
# Why this exists: without agents, only the command itself can judge a round and restore its leaders.
format: 1
name: roll-without-agents
about: A roll without agents splits the racks that need it, and leaves no trace.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 180s}
nodes: {count: 6, racks: 3, config: {act: on-events, recover_after: 15m}}
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  orders/3 1MB n4 n5 n6
  orders/4 1MB n5 n6 n1
  orders/5 1MB n6 n1 n2
  carts/0 1MB n3 n6 n1
brokers: {like: kafka, needs: 2, spread: true, quorum: [n1, n4, n2], agentless: all}
timeline:
  - {at: 40s, roll: {nodes: all, by: rack, after: 8s, down: 10s}}
expect:
  always: [stops-unnoticed]
  measure: {rolled: "== 6", rounds: "== 5", objections: "== 0", unwritable: "== 0", displaced: "== 0", moves: "== 0"}
