# An operator cancels all moves while a node has handed over, and resumes after it is back.
#
# Why this exists: no leader could return then, and Muster took that for the end of the hand-over.
format: 1
name: cancel-amid-a-hand-over
about: The leaders of a hand-over return after a cancellation, too.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 160s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, direct: {maintenance: n4, lasts: 30s}}
  - {at: 40s, when: {after: transfer-leader}, direct: cancel}
  - {at: 100s, direct: resume}
expect:
  measure:
    displaced: "== 0"
