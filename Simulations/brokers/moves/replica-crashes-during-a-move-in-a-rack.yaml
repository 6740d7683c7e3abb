# A replica moves within its rack. The only replica in another rack crashes after the join, or (seed 21) between the poll and the join.
#
# Why this exists: the rack rule took the new replica for the crashed one's replacement, although it was chosen earlier.
format: 1
name: replica-crashes-during-a-move-in-a-rack
about: The crashed replica is rebuilt, and then the move ends.
seeds: [102000733, 21, 165715522]
nodes:
  count: 6
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 100MB, traffic: 2MB/s, skew: 10x}
brokers: {foreign: true, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 32055ms, direct: {drain: n5}}
- {at: 33540ms, for: 14785ms, broker-fault: {nodes: n5, how: disk-fails}}
- {at: 68612ms, direct: {uncordon: n5}}
- {at: 68785ms, for: 9352ms, crash: n6}
- {at: 78823ms, for: 29868ms, broker-fault: {nodes: n4, how: replica-stops}}
run: {until: 100s}
expect: {always: [replicas-in-distinct-racks]}
