# A node crashes just before it is to create a partition.
#
# Why this exists: the next part of the plan displaced the failed move, which then waited for the end of the plan.
format: 1
name: move-fails-in-a-long-plan
about: A move that fails in a long plan is planned again at once.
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
