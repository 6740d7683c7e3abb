# An operator rolls back the first moves to a new broker. During the rollback the coordinator dies, and then a whole rack
# for two minutes.
#
# Why this exists: no other plan is made during a rollback, which may take hours if much has to be copied back. Lost
# replicas wait until it ends. The coordinator has to report that, and so does its successor.
format: 1
name: rollback-amid-loss
about: A rollback survives its coordinator. Lost replicas wait for the operator, and the coordinator says so.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 420s}
nodes:
  count: 12
  racks: 4
  config: {recover_after: 20s, stabilize: 2s, renew: 1s, stall_after: 30s, report_patience: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 40MB}
  - {name: audit, partitions: 6, replicas: 2, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, join: 1}
  - {at: 85s, direct: rollback}
  - {at: 85s, when: {after: 4}, crash: coordinator, for: 60s}
  - {at: 92s, crash: r4, for: 130s}
  - {at: 130s, direct: confirm}
  - {at: 160s, direct: resume}
expect:
  always: [acknowledged-data-kept, quorum-kept, replacement-first, one-change-per-partition, replicas-in-distinct-racks, everything-explained, one-coordinator-per-epoch, epoch-never-decreases, recovery-after-delay, moves-near-optimum, plan-settles, compared-and-set]
  eventually:
    - {partitions: replicated, within: 120s, after: 260s}
    - {partitions: known, at: all, within: 130s, after: 260s}
    - {coordinator: agree, within: 60s, after: 260s}
