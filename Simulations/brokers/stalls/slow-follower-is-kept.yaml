# A follower has lost its disk, and needs several recovery delays to catch up.
#
# Why this exists: a rebuild would begin the same copy again.
format: 1
name: slow-follower-is-kept
about: A follower that makes progress is not rebuilt.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 700MB n1 n2 n3
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 30s, broker-restart: {n3: lose}}
expect:
  never:
    - {plan: copies, by: all, from: 30s, to: 120s}
  eventually:
    - {partitions: replicated, within: 20s, after: 95s}
