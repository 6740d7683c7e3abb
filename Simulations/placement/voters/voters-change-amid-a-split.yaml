# The network splits while the voters change. Two former voters are on one side, and the new ones on the other.
#
# Why this exists: each side has a majority of one list.
format: 1
name: voters-change-amid-a-split
about: A change of voters never leaves two coordinators.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 7, config: {recover_after: 10m, stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 7, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, change-voters: [n4, n5, n6]}
  - {at: 30150ms, for: 30s, split: [[n2, n3]]}
expect:
  always: [one-coordinator-per-epoch]
  eventually:
    - {coordinator: agree, within: 25s, after: 70s}
    - {says: the voters are n4 n5 n6, within: 25s, after: 70s}
