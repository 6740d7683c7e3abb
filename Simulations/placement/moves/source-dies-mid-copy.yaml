# A broker is lost. While its replicas are copied elsewhere, the leader that they are copied from goes down for a while.
#
# Why this exists: a move involves three nodes, and any of them may fail. When the source fails, the group elects another
# leader by itself, its index rises, and the coordinator's next step is outdated. A coordinator that insists on it, or that
# starts again with another learner, leaves unused replicas behind (apache/kafka #8196). Here the copy continues from the
# new leader.
format: 1
name: source-dies-mid-copy
about: If the source of a copy dies, the copy continues from the new leader, and nothing is copied twice.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s, stall_after: 300s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 80s, when: {copied: 50%}, for: 15s, crash: leader}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - acknowledged-data-kept
    - plan-settles
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 120s, after: 110s}
    - {partitions: known, at: healthy, within: 120s, after: 110s}
  measure:
    # 36 replicas on nine nodes: four on the lost node.
    moves: "== 4"
  sometimes: [leader-change]
