# A broker takes four times recover_after to start. Then a host does.
#
# Why this exists: all its replicas were rebuilt elsewhere while the roll waited for it.
format: 1
name: roll-waits-for-slow-broker
about: A node is in maintenance while a roll waits for it.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 270s}
nodes: {count: 4, config: {act: on-events, recover_after: 15s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: n4, down: 60s}}
  - {at: 150s, roll: {nodes: n3, restarts: host, down: 60s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
    moves: "== 0"
