# A node joins, and gets large replicas. The counts would let them all be copied at once.
#
# Why this exists: the counts are wide for the sake of small groups. Many large copies into one node would all end late.
format: 1
name: large-copies-take-turns
about: The bytes in flight limit the copies into a node.
seeds: {count: 3, first: 1}
run: {warmup: 100s, until: 160s}
nodes:
  count: 3
  config: {moves: 100, moves_in: 100, moves_out: 100, rack_moves_in: 100, rack_moves_out: 100}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 40, replicas: 3, size: 110MB}
brokers: {bandwidth: 500MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 110s, join: 1}
expect:
  eventually:
    - {replicas: 30, at: n4, within: 50s, after: 110s}
  measure:
    learners_in_peak: [">= 8", "<= 10"]
