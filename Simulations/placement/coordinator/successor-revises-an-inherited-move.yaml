# The coordinator crashes, and so does one of the two receivers of a move that its successor inherits.
#
# Why this exists: the successor's first plan has the revised move, whose remaining copy is not a new one.
format: 1
name: successor-revises-an-inherited-move
about: A new coordinator drops one copy of an inherited move, and keeps the other.
seeds: [9302927]
nodes:
  count: 7
  racks: 2
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 2, size: 400MB}
brokers: {like: kafka, cancels: true, disk: 100GB, quorum: [n1, n2, n3]}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 60662ms, for: 33489ms, broker-fault: {nodes: n2, how: other-cluster}}
- {at: 62866ms, for: 9s, crash: coordinator}
- {at: 69642ms, crash: spare(n7)}
run: {until: 88s}
expect: {always: [moves-near-optimum]}
