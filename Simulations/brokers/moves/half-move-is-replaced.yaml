# A drain is taken back amid a copy, and another move takes its place. Before that one begins, the new member is cut off.
#
# Why this exists: the next plan dropped the second move, and nobody remembered the first. The group kept four members.
format: 1
name: half-move-is-replaced
about: The extra member of a half move goes, also if another move had replaced that.
seeds: {count: 5, first: 1}
run: {until: 300s, quiet: 165s}
nodes:
  count: 4
  racks: 3
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: on-events
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: logs, partitions: 2, replicas: 3, size: 400MB}
brokers: {like: rabbitmq, cancels: false, disk: 100GB}
timeline:
- {at: 19s, direct: {drain: n3}}
- {at: 29s, for: 44s, broker-fault: {nodes: n4, how: other-cluster}}
- {at: 47s, direct: {uncordon: n3}}
- {at: 71382ms, for: 20s, split: minority-third}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
