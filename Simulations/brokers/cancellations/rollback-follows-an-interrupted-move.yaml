# Two brokers fail during a rebalance, which gives up a move after its copy. Then an operator rolls the plan back.
#
# Why this exists: no plan is made during a rollback, so the extra voter would stay.
format: 1
name: rollback-follows-an-interrupted-move
about: A rollback removes the extra voter of a move that was given up.
seeds: [10442151]
nodes:
  count: 5
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 1, replicas: 3, size: 10MB}
- {name: logs, partitions: 5, replicas: 3, size: 10MB}
brokers: {foreign: true, cancels: true, disk: 100GB, quorum: [n1, n2, n3]}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 9741ms, for: 36343ms, broker-fault: {nodes: n1, how: hung}}
- {at: 16276ms, for: 29759ms, broker-crash: n5}
- {at: 56176ms, direct: rollback}
run: {until: 90s}
expect:
  always: [recovery-after-delay]
  eventually:
    - {replicas: 0, at: n5, within: 30s, after: 57s}
