# Every broker holds every partition, so only the leaders' traffic can be uneven. One busy partition makes it so, and
# Muster evens it out during the warm-up. The traffic of the others swings widely, each at its own hour.
#
# Why this exists: young averages still follow the load of the hour. Each change of leader interrupts the producers.
format: 1
name: leaders-stay-for-hours
about: Leaders that were balanced stay, although their traffic drifts apart again.
seeds: {count: 1, first: 1}
run: {until: 3600s, warmup: 900s}
nodes:
  count: 3
  config: {balance: load, balance_after: 3m}
voters: [n1, n2, n3]
topics:
  - {name: clicks, partitions: 1, replicas: 3, size: 100MB, traffic: 6MB/s}
  - {name: orders, partitions: 17, replicas: 3, size: 100MB, traffic: 1MB/s, swing: 90%, day: 2h}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  measure:
    leader_changes: "== 0"
