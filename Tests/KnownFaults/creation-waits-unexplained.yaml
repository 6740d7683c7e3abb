# A node crashes just before it is to create a partition.
#
# Why this exists: the creation waits for that node, and status gives no reason for this partition.
format: 1
name: creation-waits-unexplained
seeds: [95000350]
run: {until: 39s}
nodes:
  count: 3
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 3, replicas: 2, size: 10MB}
- {name: logs, partitions: 2, replicas: 3, size: 10MB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 3832ms, for: 28726ms, crash: n3}
expect: {always: [everything-explained]}
