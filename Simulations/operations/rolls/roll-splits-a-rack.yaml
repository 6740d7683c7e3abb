# A partition has two replicas in the third rack, the metadata quorum two members in the first, and Muster two voters in the second.
#
# Why this exists: nothing enforces racks, so their labels prove nothing.
format: 1
name: roll-splits-a-rack
about: A rack takes two rounds if its nodes cannot be down together.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 300s}
nodes: {count: 6, racks: 3, config: {act: on-events, recover_after: 15m}}
voters: [n2, n5, n3]
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  orders/3 1MB n4 n5 n6
  orders/4 1MB n5 n6 n1
  orders/5 1MB n6 n1 n2
  carts/0 1MB n3 n6 n1
brokers: {like: kafka, needs: 2, spread: true, quorum: [n1, n4, n2]}
timeline:
  - {at: 40s, roll: {nodes: all, by: rack}}
expect:
  always: [stops-unnoticed]
  measure: {rolled: "== 6", rounds: "== 6", objections: "== 0", unwritable: "== 0", displaced: "== 0", moves: "== 0"}
