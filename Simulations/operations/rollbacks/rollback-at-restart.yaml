# A new broker gets its share. Meanwhile the coordinator restarts, and at about the same time an operator orders a rollback.
#
# Why this exists: operators roll back when something is wrong, and then nodes restart as well. A node that has just started
# does not know the plan, not even its own. To reject the order would be wrong, because there is a plan. To undo only what
# was planned after the restart would be worse. So the order waits until the coordinator knows what to undo.
format: 1
name: rollback-at-restart
about: A rollback that is ordered while the coordinator restarts also undoes the moves before the restart.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, join: 1}
  # In most runs up to three seconds before the order, in some after it.
  - {at: 80s, when: {after: 7..14}, for: 1s, crash: coordinator}
  - {at: 92s, direct: rollback}
expect:
  always:
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - everything-explained
  never:
    - {plan: made, by: all, from: 180s}
  eventually:
    - {partitions: replicated, within: 10s, after: 60s}
    - {replicas: 0, at: n10, within: 80s, after: 100s}
    - {partitions: replicated, within: 20s, after: 180s}
  measure:
    objections: "== 0"
