# A new broker has got a part of its share when an operator rolls the plan back.
#
# Why this exists: a plan that looked good may do harm. A manual rollback is a new plan that is made in a hurry (kafka-kit
# #109), and a careless one leaves partitions with too few replicas (linkedin/kafka #445). Here the moves are reversed by
# the same careful steps, and then nothing moves until the operator resumes.
format: 1
name: rollback
about: The moves of a plan are reversed by the same steps, and then nothing moves.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, join: 1}
  - {at: 80s, when: {after: 9}, direct: rollback}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - everything-explained
  never:
    - {plan: made, by: all, from: 180s}
  eventually:
    - {partitions: replicated, within: 10s, after: 60s}
    - {plan: made, within: 30s, after: 80s}
    - {replicas: 0, at: n10, within: 80s, after: 100s}
    - {partitions: replicated, within: 20s, after: 180s}
  measure:
    # Up to three moves were done or could not be stopped any more at the time of the rollback. Each of them is reversed.
    moves: "<= 6"
    unlawful_steps: "== 0"
    objections: "== 0"
