# A new broker joins. A moment later an old one is to be replaced by another broker that already has replicas.
#
# Why this exists: the successor ends up with twice its share. If a plan balances the rest meanwhile, it does not know yet
# what the successor will keep. The next plan then moves a good part back.
format: 1
name: successor-with-its-own
about: A successor with replicas of its own first takes over the others, and only then the cluster is balanced, once.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 220s}
nodes:
  count: 10
  racks: 5
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, expected_members: 9}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, join: 1}
  - {at: 64s, direct: {replace: n4, by: n9}}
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
    - {replicas: ">= 15", at: n9, within: 60s, after: 64s}
  measure:
    # Nine replicas of the replaced broker. Then the successor has twice its share, and gives half of it to the new one.
    moves: "<= 20"
    unlawful_steps: "== 0"
