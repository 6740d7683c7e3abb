# An operator reboots nine hosts in three racks.
#
# Why this exists: one host at a time takes three times as long.
format: 1
name: roll-by-rack
about: A roll by rack has one round for each rack, and leaves no trace.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 240s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 15m}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  orders/3 1MB n4 n5 n6
  orders/4 1MB n5 n6 n7
  orders/5 1MB n6 n7 n8
  orders/6 1MB n7 n8 n9
  orders/7 1MB n8 n9 n1
  orders/8 1MB n9 n1 n2
brokers: {like: kafka, needs: 2, spread: true, quorum: [n1, n2, n3]}
timeline:
  - {at: 40s, roll: {nodes: all, by: rack, restarts: host, down: 30s}}
expect:
  always: [stops-unnoticed]
  measure: {rolled: "== 9", rounds: "== 3", objections: "== 0", unwritable: "== 0", displaced: "== 0", moves: "== 0"}
