# A node without replicas is dead, and a roll restarts two others.
#
# Why this exists: a roll refused any unhealthy cluster, also for a fault that no restart can worsen.
format: 1
name: roll-beside-old-fault
about: A roll goes on beside a fault that it does not touch.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 170s}
nodes: {count: 5, config: {act: on-events, recover_after: 15m}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 36s, crash: n5}
  - {at: 60s, roll: {nodes: [n1, n2], timeout: 40s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
    unwritable: "== 0"
