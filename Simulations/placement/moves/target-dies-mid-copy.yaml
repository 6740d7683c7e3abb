# A broker is lost. While its replicas are copied elsewhere, one of the target nodes dies, too.
#
# Why this exists: if the target of a move dies, the move may never end (Cruise Control #664, redpanda #7355, #9452). It
# keeps its place in the budget, the partition stays one replica short, and an operator has to find out. The dead learner
# must be removed from the group, its vote must not count, and another node must get the replica, without touching the
# complete replicas.
format: 1
name: target-dies-mid-copy
about: If the target of a copy dies, another node gets the replica, and no group loses its majority.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, stall_after: 300s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 80s, when: {copied: 50%}, crash: target}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - compared-and-set
    - acknowledged-data-kept
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 120s, after: 110s}
    - {partitions: known, at: healthy, within: 120s, after: 110s}
  measure:
    unlawful_steps: "== 0"
