# An operator rolls a plan back while the step that starts a copy is on its way to Kafka.
#
# Why this exists: nothing took that copy back. It ran for six minutes at a low throttle, and held up the next plan.
format: 1
name: rollback-meets-a-late-step
about: A rollback cancels a copy that begins just after it.
seeds: [6101580]
nodes:
  count: 6
  racks: 6
  config:
    recover_after: 30s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 2, size: 400MB}
brokers: {like: kafka, cancels: true, disk: 100GB, needs: 2}
timeline:
- {at: 30062ms, direct: rollback}
- {at: 73s, direct: resume}
run: {until: 300s, quiet: 165s}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
