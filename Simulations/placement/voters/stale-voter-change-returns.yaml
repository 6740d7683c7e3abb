# n5 accepts a cordon and a voter change while it is cut off. The operator chooses other voters through n1. Then n5 is back.
#
# Why this exists: n5's request has the higher stamp, although it is the earlier one.
format: 1
name: stale-voter-change-returns
about: A completed voter change overrides a request that no voter had heard of.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 5, config: {recover_after: 1h, stabilize: 2s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 25s, cut: "n5 <-> *", for: 40s}
  - {at: 25200ms, direct: {cordon: n1, through: n5}}
  - {at: 25400ms, change-voters: {to: [n5], through: n5}}
  - {at: 40s, change-voters: {to: [n2, n3, n4], through: n1}}
expect:
  eventually:
    - {says: the voters are n2 n3 n4, at: all, within: 5s, after: 120s}
  measure:
    objections: "== 0"
