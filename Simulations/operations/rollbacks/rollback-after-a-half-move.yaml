# A move is cancelled before its last step. The next plan finishes it, and is rolled back.
#
# Why this exists: the queue got its fourth member back, and kept it.
format: 1
name: rollback-after-a-half-move
about: A rollback does not restore the middle of a move.
seeds: [97001719]
nodes:
  count: 7
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: on-events
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 28613ms, approve: {after: 1s}}
- {at: 39692ms, direct: cancel}
- {at: 64451ms, direct: resume}
- {at: 82536ms, direct: rollback}
- {at: 106721ms, direct: resume}
run: {until: 300s, quiet: 165s}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
