# The coordinator loses contact to the other voters only. It still reaches the rest of the cluster and the brokers. In the
# middle of a recovery there are two nodes that believe they are the coordinator, and both reach the groups.
#
# Why this exists: two controllers at once are the classic way to lose a partition, because each tries to repair the other's
# half-finished changes. The easy case is a coordinator that is completely cut off (`isolated-coordinator`). Here the steps
# of the old one still arrive. They are stopped by the groups, not by the old coordinator: a group refuses steps of a lower
# epoch, or for another index. The old coordinator stops planning as soon as its majority is not renewed, or when it learns
# of its successor.
format: 1
name: two-coordinators
about: If two coordinators reach the same groups, only one succeeds, and no replica is copied twice.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s, stall_after: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 50MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 80s, when: {after: 2..9}, for: 40s, cut: "coordinator <-> n[1-3]"}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - one-change-per-partition
    - epoch-never-decreases
    - replacement-first
    - compared-and-set
    - one-coordinator-per-epoch
    - plan-settles
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {coordinator: agree, at: healthy, within: 60s, after: 150s}
    - {partitions: replicated, within: 130s, after: 120s}
  measure:
    # 72 replicas on nine nodes: eight on the lost node.
    moves: "== 8"
