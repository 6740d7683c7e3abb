# The load needs several plans, because its figures still change after a restart.
#
# Why this exists: the third plan returned a replica to the node that the first one had taken it from.
format: 1
name: load-settles-over-several-plans
about: No plan by load undoes a recent one.
seeds: [29, 10592, 136]
run: {until: 224s, quiet: 89s}
nodes:
  count: 6
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 5, replicas: 3, size: 10MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 3, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 42538ms, for: 37605ms, crash: n4}
expect: {always: [plan-settles]}
