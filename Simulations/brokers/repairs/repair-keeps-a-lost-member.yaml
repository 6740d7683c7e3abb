# One rack is drained and another dies. A partition has one live replica, and only one node can take a second.
#
# Why this exists: the reassignment still listed a lost broker, so it counted as stuck, and was cancelled and started for ever.
format: 1
name: repair-keeps-a-lost-member
about: A partial repair is not cancelled because of the replica that it cannot replace.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 140s}
nodes:
  config: {recover_after: 45s, act: on-events, balance: load}
  list: [{name: k1, rack: a}, {name: k2, rack: b}, {name: k3, rack: c}, {name: k4, rack: a}, {name: k5, rack: b}]
voters: [k1, k3, k4]
topics: |
  orders/0 2KB k2 k1 k5 needs=2
brokers: {like: kafka}
timeline:
  - {at: 30s, direct: {drain: k3}}
  - {at: 60s, crash: rack(b)}
expect:
  always: [plan-settles]
  measure:
    moves: "== 1"
