# The disks of two voters are full when the operator changes the voters. Later they have free space again.
#
# Why this exists: no successor can be elected, and a cluster with full disks needs its coordinator.
format: 1
name: most-voters-cannot-save
about: A coordinator that cannot save stays if no other voter can take over.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 4, config: {stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 25s, saves-fail: [n1, n2], for: 45s}
  - {at: 30s, change-voters: [n4]}
expect:
  eventually:
    - {coordinator: agree, at: all, within: 5s, after: 50s}
    - {says: the voters change to n4, at: n3, within: 2s, after: 60s}
    - {says: the voters are n4, at: all, within: 25s, after: 70s}
