# A node is taken out of service: it gives up its replicas and leaves.
#
# Why this exists: a node that leaves is usually back soon, so it keeps its replicas, and plans count on it. A node that was
# taken out of service is not coming back. If plans still counted on it, its replicas would stay missing, and it would even
# get more. It announces both facts at the same moment, and either may arrive first.
format: 1
name: leaves-for-good
about: The replicas of a node that left for good are copied to others at once, and plans ignore it.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 15m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 59s, for: 3s, reorder: {rate: 70%, by: 2s}}
  - {at: 60s, leave: n4}
expect:
  always: [quorum-kept, plan-settles, everything-explained, moves-near-optimum]
  eventually:
    - {replicas: 0, at: n4, within: 30s, after: 60s}
    - {partitions: replicated, within: 5s, after: 90s}
  measure:
    moves: "== 6"
    unlawful_steps: "== 0"
