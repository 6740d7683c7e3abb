# A burst of writes arrives a tenth of a second before a stop.
#
# Why this exists: no agent can know of followers that have fallen behind since their last report.
format: 1
name: burst-just-before-a-stop
about: A stop is judged by what the agents can know.
seeds: [8100117]
nodes:
  count: 9
  racks: 9
  config:
    recover_after: 30s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 5, replicas: 3, size: 1MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 6, replicas: 5, size: 100MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 49795ms, for: 9139ms, crash: n7}
- {at: 64526ms, stop-when-safe: {nodes: n2, down: 5s}}
- {at: 67416ms, append: {topic: orders, bytes: 20MB}}
run: {until: 77s}
expect: {always: [stops-unnoticed]}
