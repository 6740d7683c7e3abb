# A broker gets twice the weight of the others, later half of it. Its agent restarts with the new weight, and the broker
# runs on.
#
# Why this exists: after a change of capacity, balancers move far too much (KAFKA-1792, pinot #14151: almost all replicas)
# or never stop (elasticsearch #128021, #88384). The necessary number of copies is the solution of a flow problem. The first
# plan must have no more copies than that, and no further plan may follow.
format: 1
name: capacity-change
about: A change of weight leads to one plan with as few copies as possible, and to no others.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 6
  racks: 6
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 28, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, set-weight: {nodes: n5, weight: 2}}
  - {at: 160s, set-weight: {nodes: n5, weight: 0.5}}
expect:
  always:
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - plan-settles
    - moves-near-optimum
    - everything-explained
  never:
    - {plan: made, by: all, from: 100s, to: 160s}
    - {plan: made, by: all, from: 210s}
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {plan: made, within: 20s, after: 60s}
    - {partitions: replicated, within: 10s, after: 100s}
    - {plan: made, within: 20s, after: 160s}
    - {partitions: replicated, within: 10s, after: 210s}
  measure:
    # 84 replicas: 14 on each; with a double share of seven 24; with half a share of five and a half 7 or 8.
    moves: [">= 26", "<= 27"]
