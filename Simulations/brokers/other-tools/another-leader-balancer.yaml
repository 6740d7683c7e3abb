# Every half minute another tool makes the first broker the preferred leader of all partitions. It moves no replica.
#
# Why this exists: Muster took the leaders back each time, without a warning.
format: 1
name: another-leader-balancer
about: If its leader changes are undone again and again, Muster says so and stops.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 200s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, undo: orders}
  - {at: 70s, undo: orders}
  - {at: 100s, undo: orders}
  - {at: 130s, undo: orders}
expect:
  eventually:
    - {reports: another-balancer, within: 20s, after: 100s}
