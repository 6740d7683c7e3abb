# The coordinator dies while a broker has received one of its steps but not applied it yet: the first step in one run, the
# second in the next, and so on through all steps of a recovery. It is down for twenty seconds, together with its broker.
#
# Why this exists: steps of the old coordinator are still under way when the new one begins. If groups accepted every step,
# both coordinators would change the same partition, and one would add what the other removes. So each step names the index
# and the voters for which it was made. It is applied either before the successor reads the group's state, or never.
format: 1
name: coordinator-killed-before-each-step
about: Before whichever step the coordinator dies, its successor finishes the recovery and copies no replica twice.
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
  - {at: 80s, when: {before: 1..24}, for: 20s, crash: coordinator}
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
