# The coordinator pauses while the load is rebalanced.
#
# Why this exists: a replica moved back to the node that it had just left.
format: 1
name: pause-amid-load-balancing
about: Rebalancing by load settles after a pause.
seeds: [8002967, 1322416146]
run: {until: 243s, quiet: 108s}
nodes:
  count: 3
  racks: 3
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 2, size: 100MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 79443ms, for: 38860ms, pause: n1}
expect: {always: [plan-settles]}
