# One of five replicas is down. A roll of a healthy node waits in vain. A roll that begins with the sick node succeeds.
#
# Why this exists: a roll refused the restart that would have cured the cluster.
format: 1
name: roll-of-the-sick-node
about: A roll restarts the sick node, and no other one before it.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 190s}
nodes: {count: 5, config: {act: on-events, recover_after: 15m}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 5, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 36s, broker-crash: n4}
  - {at: 60s, roll: {nodes: n5, timeout: 25s}}
  - {at: 100s, roll: {nodes: [n4, n5], timeout: 40s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 1"
    unwritable: "== 0"
