# A new coordinator's plan has one copy more than its lower bound. The cause is not known.
format: 1
name: inherited-copy-counts-as-planned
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
