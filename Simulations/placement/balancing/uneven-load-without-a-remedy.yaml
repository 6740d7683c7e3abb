# The load stays uneven, and no copy can improve it.
#
# Why this exists: each attempt rebalanced the leaders instead, so they swung between the same nodes.
format: 1
name: uneven-load-without-a-remedy
about: Leaders stay where they are when a rebalance finds nothing to copy.
seeds: [2385]
run: {until: 238s, quiet: 103s}
nodes:
  count: 3
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 2, size: 400MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 5, replicas: 3, size: 1MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 35169ms, for: 22151ms, pause: n3}
expect: {always: [no-thrashing]}
