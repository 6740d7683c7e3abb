# The Pods of three brokers are replaced one after the other, as in a rolling update, and each has much to copy when it is
# back.
#
# Why this exists: a Pod was stopped as soon as the one before it was up. That one lagged behind for minutes, and partitions
# had no majority in sync.
format: 1
name: rolling-update
about: A node stops only when every partition keeps its leader and its majority in sync without it.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 400s}
nodes:
  count: 3
  config: {recover_after: 5m, stabilize: 2s, renew: 1s, expected_members: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 5MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, stop-when-safe: {nodes: n3, down: 10s}}
  - {at: 65s, append: {topic: orders, bytes: 10MB}}
  - {at: 72s, stop-when-safe: {nodes: n2, down: 10s}}
  - {at: 75s, append: {topic: orders, bytes: 10MB}}
  - {at: 100s, stop-when-safe: {nodes: n1, down: 10s}}
expect:
  always: [stops-unnoticed, quorum-kept, acknowledged-data-kept, everything-explained]
  eventually:
    - {partitions: replicated, within: 90s, after: 300s}
  measure:
    moves: "== 0"
