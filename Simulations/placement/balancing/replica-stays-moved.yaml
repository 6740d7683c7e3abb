# The load is rebalanced while the voters change and two nodes pause.
#
# Why this exists: a plan for a returning node moved a replica, and the next plan moved it back.
format: 1
name: replica-stays-moved
about: Rebalancing by load does not undo its last copies.
seeds: [6100260]
run: {until: 122s}
nodes:
  count: 9
  racks: 9
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 5, size: 100MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 6, replicas: 3, size: 100MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 6757ms, for: 43845ms, cut: n9 <-> n6}
- {at: 24560ms, change-voters: [n3, n7, n5]}
- {at: 32441ms, for: 17969ms, pause: n2}
- {at: 49669ms, for: 33296ms, pause: n5}
expect: {always: [plan-settles]}
