# A new broker gets its share of the replicas. In the middle of the first copy, an operator cancels all moves.
#
# Why this exists: partitions get lost in cancellations: moves were reverted to replicas that no longer existed
# (linkedin/kafka #422), or partitions had fewer replicas than before (#445). Here a learner without a vote is removed, a
# vote that was handed over stays, and every partition has as many replicas as before.
format: 1
name: cancel-in-mid-copy
about: Cancelled moves leave no learner and no missing replica behind, and do not start again.
seeds: {count: 5, first: 1}
run: {warmup: 90s, until: 200s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 100MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 100s, join: 1}
  - {at: 100s, when: {copied: 30%}, direct: cancel}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - everything-explained
  eventually:
    - {partitions: replicated, within: 20s, after: 80s}
    - {plan: made, within: 30s, after: 100s}
    - {replicas: "<= 1", at: n10, within: 10s, after: 150s}
    - {partitions: replicated, within: 10s, after: 150s}
  measure:
    moves: "<= 1"
    objections: "== 0"
