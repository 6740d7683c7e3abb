# One command of a round fails. The others return 20 s before their brokers stop, and meanwhile a second roll is started.
#
# Why this exists: if the round ended with the failure, another rack could stop at the same time as these brokers.
format: 1
name: roll-keeps-a-failed-round
about: A round with a failed command keeps its turn until its other brokers have stopped.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 170s}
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
  - {at: 40s, roll: {nodes: all, by: rack, fails: n4, after: 20s, down: 20s}}
  - {at: 55s, roll: {nodes: [n2], down: 30s}}
expect:
  always: [stops-unnoticed]
  measure: {rolled: "== 3", objections: "== 2", unwritable: "== 0"}
