# n2 misses a voter change. It starts together with n1, which was reinstalled, and for a moment they reach only each other.
#
# Why this exists: they are a majority of the voters in their files, and would elect a second coordinator.
format: 1
name: former-voters-start-together
about: A voter that has started listens to the other members before it votes.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 110s}
nodes: {count: 6, config: {recover_after: 10m, stabilize: 2s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 22s, crash: n2}
  - {at: 40s, change-voters: [n4, n5, n6]}
  - {at: 60s, crash: n1}
  - {at: 74s, cut: "n[1-2] <-> n[3-6]", for: 4s}
  - {at: 75s, restart: n2}
  - {at: 75s, restart: {n1: lose}}
expect:
  eventually:
    - {says: the voters are n4 n5 n6, at: all, within: 15s, after: 90s}
    - {coordinator: agree, at: all, within: 15s, after: 90s}
