# The coordinator's disk is full, and the operator replaces it as a voter.
#
# Why this exists: a coordinator publishes a voter list only after it has saved it, so the change would wait for ever.
format: 1
name: coordinator-cannot-save
about: A coordinator that cannot save resigns, and its successor changes the voters.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 4, config: {stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 25s, saves-fail: n1}
  - {at: 30s, change-voters: {to: [n2, n3, n4], through: n4}}
expect:
  eventually:
    - {says: the voters are n2 n3 n4, at: all, within: 30s, after: 31s}
