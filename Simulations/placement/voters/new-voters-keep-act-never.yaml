# Only the voters have `act: never`. A change to n4 is refused, and accepted once n4 has that setting, too.
#
# Why this exists: Muster would begin to rebalance a cluster that the operator only wanted it to observe.
format: 1
name: new-voters-keep-act-never
about: A voter change does not lift `act` from `never`.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 100s}
nodes: {count: 4, config: {stabilize: 2s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka}
timeline:
  - {at: 31s, set-act: {nodes: "n[1-3]", act: never}}
  - {at: 35s, join: 1}
  - {at: 45s, change-voters: [n4]}
  - {at: 70s, set-act: {nodes: n4, act: never}}
  - {at: 75s, change-voters: [n4]}
expect:
  eventually:
    - {says: the voters are n4, within: 20s, after: 76s}
  measure:
    moves: "== 0"
    objections: "== 1"
