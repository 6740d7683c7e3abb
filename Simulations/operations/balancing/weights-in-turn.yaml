# One broker after the other gets twice its weight, each while the plan for the former one is under way.
#
# Why this exists: the waiting moves of a plan were made for the former weights. If they still began, the next plan would
# reverse them.
format: 1
name: weights-in-turn
about: If a weight changes, the waiting moves of the former plan do not begin any more.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 220s}
nodes:
  count: 11
  racks: 4
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 40MB}
brokers: {bandwidth: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, set-weight: {nodes: n6, weight: 2}}
  - {at: 67s, set-weight: {nodes: n3, weight: 2}}
  - {at: 74s, set-weight: {nodes: n8, weight: 2}}
  - {at: 81s, set-weight: {nodes: n5, weight: 2}}
expect:
  always:
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - plan-settles
    - moves-near-optimum
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {partitions: replicated, within: 60s, after: 140s}
    - {partitions: known, at: all, within: 60s, after: 140s}
  measure:
    moves: "<= 24"
    unlawful_steps: "== 0"
