# The coordinator is paused for thirty seconds in the middle of a recovery, and wakes up without knowing that it has a
# successor.
#
# Why this exists: a long garbage collection is the oldest way to get two leaders, because the holder of a lock does not
# notice that it has lost it. The old coordinator sends its next steps as soon as it wakes up, before any update reaches it.
# By then the groups have accepted steps of a higher epoch. So they must refuse the old steps, and the old coordinator must
# make no more plans in its old epoch.
format: 1
name: stale-epoch
about: A coordinator that wakes up after it was replaced changes nothing any more, and the recovery is completed.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, stall_after: 60s}
# None is in the rack of n5. A target that is away for long would rightly cause further moves.
voters: [n1, n3, n4]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 50MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 100s, when: {before: 2..13}, for: 30s, pause: coordinator}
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
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {coordinator: agree, within: 60s, after: 150s}
    - {partitions: replicated, within: 110s, after: 130s}
  measure:
    moves: "== 8"
