# A follower's broker has crashed. The other follower asks to stop, and falls behind for a moment.
#
# Why this exists: the empty list counted as no information, so the crashed broker's last report allowed the stop.
format: 1
name: leader-lists-no-follower
about: A crashed follower stays out of sync while its leader lists no follower.
seeds: [97001162]
nodes:
  count: 7
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 3, replicas: 3, size: 1MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 76571ms, for: 30010ms, broker-crash: n5}
- {at: 79412ms, stop-when-safe: {nodes: n4, down: 5s}}
- {at: 84261ms, append: {topic: orders, bytes: 20MB}}
run: {until: 95s}
expect: {always: [stops-unnoticed]}
