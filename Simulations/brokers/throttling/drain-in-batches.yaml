# A broker with many small partitions is drained while all brokers are slow. Each partition counts for 250.
#
# Why this exists: all moves started at once, however slowly the brokers answered, and writes timed out.
format: 1
name: drain-in-batches
about: Brief moves start in batches.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 170s}
nodes: {count: 6, config: {act: on-events, scale: 250, moves: 200, moves_in: 50, moves_out: 50}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 60, replicas: 3, size: 4MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, broker-slow: {nodes: all, factor: 100x}}
  - {at: 40s, direct: {drain: n6}}
expect:
  eventually:
    - {partitions: replicated, within: 10s, after: 100s}
  measure:
    moves: ">= 30"
    learners_peak: "<= 9"
