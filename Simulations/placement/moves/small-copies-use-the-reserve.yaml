# A node joins, and gets small replicas. Nothing needs a repair.
#
# Why this exists: the share of each limit that is kept for repairs stood idle, although such copies end at once.
format: 1
name: small-copies-use-the-reserve
about: Small copies use all of a limit while there is no repair.
seeds: {count: 3, first: 1}
run: {warmup: 60s, until: 140s}
nodes:
  count: 3
  config: {moves: 100, moves_in: 10, moves_out: 100, rack_moves_in: 100, rack_moves_out: 100}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 40, replicas: 3, size: 4MB}
brokers: {bandwidth: 10MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, join: 1}
expect:
  eventually:
    - {replicas: 30, at: n4, within: 60s, after: 70s}
  measure:
    learners_in_peak: "== 10"
