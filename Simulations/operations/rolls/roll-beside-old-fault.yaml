# A node and a broker are down. A roll restarts two others, which share no partition with them.
#
# Why this exists: a roll refused any unhealthy cluster, also for a fault that no restart can worsen.
format: 1
name: roll-beside-old-fault
about: A roll goes on beside a fault that it does not touch.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 170s}
nodes: {count: 6, config: {act: on-events, recover_after: 15m}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 36s, crash: n6}
  - {at: 36s, broker-crash: n3}
  - {at: 60s, roll: {nodes: [n4, n5], timeout: 40s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
    unwritable: "== 0"
