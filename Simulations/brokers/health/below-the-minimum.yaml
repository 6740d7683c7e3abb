# Two brokers die. Some partitions keep two replicas, and others only one, where writes need two.
#
# Why this exists: a partition with a leader counted as available, and was repaired in the order of the names.
format: 1
name: below-the-minimum
about: Partitions below their minimum in sync are named, and repaired first.
seeds: {count: 3, first: 1}
run: {warmup: 200s, until: 500s}
nodes:
  count: 9
  config: {recover_after: 30s, moves: 1, mass_failure_percent: 50}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
brokers: {like: kafka, needs: 2, report: 1s}
timeline:
  - {at: 210s, crash: [n4, n5]}
  - {at: 250s, direct: confirm}
expect:
  eventually:
    - {reports: below-minimum, at: [n1, n9], within: 25s, after: 210s}
    - {partitions: replicated, within: 240s, after: 250s}
  measure:
    unwritable: "<= 49"
