# A plan rebalances replicas and leaders by load. Then the traffic of each partition rises and falls.
#
# Why this exists: that plan has rebalanced the leaders, too. Noise must not move them again a few minutes later.
format: 1
name: leaders-rest-after-copies
about: Leaders stay in place after a plan with copies has rebalanced them.
run: {warmup: 20s, until: 900s}
nodes:
  count: 3
  config: {act: always, balance: load, balance_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 16, replicas: 2, size: 100MB, traffic: 2MB/s, skew: 10x, swing: 30%, day: 30m}
expect:
  never:
    - {plan: made, by: all, from: 200s}
  measure: {moves: ">= 1"}
