# The coordinator dies just after a group has accepted one of its steps: the first step in one run, the second in the next,
# and so on through all steps of a recovery. It is down for twenty seconds, together with its broker.
#
# Why this exists: when the process that moves data restarts, it may forget its work (strimzi #10631, Cruise Control #1516).
# Then half-finished changes stay behind, the same replica is copied twice, or a second change begins beside the first. Here
# there is nothing to remember: after any step, the successor reads what the groups have committed and continues from there.
format: 1
name: coordinator-killed-after-each-step
about: After whichever step the coordinator dies, its successor finishes the recovery and copies no replica twice.
seeds: {count: 24, first: 0}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, stall_after: 30s}
# None is in the rack of n5. A target that is away for long would rightly cause further moves.
voters: [n1, n3, n4]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 50MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 80s, when: {after: 1..24}, for: 20s, crash: coordinator}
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
    - recovery-after-delay
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {coordinator: agree, at: healthy, within: 60s, after: 130s}
    - {partitions: replicated, within: 130s, after: 110s}
    - {partitions: known, at: healthy, within: 140s, after: 110s}
  measure:
    # 72 replicas on nine nodes: eight on the lost node.
    moves: "== 8"
