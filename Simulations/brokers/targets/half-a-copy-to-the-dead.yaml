# Both replicas of a partition move. One new broker finishes its copy, and the other one dies. The adapters cannot cancel.
#
# Why this exists: the way out kept all three complete replicas. The broker refuses a list of three, so the change never
# ended.
format: 1
name: half-a-copy-to-the-dead
about: A change to a dead broker is replaced by one with as many replicas as the partition should have.
seeds: {count: 10, first: 1}
run: {until: 200s}
nodes:
  count: 7
  racks: 7
  config: {recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 2, size: 400MB}
brokers: {like: kafka, cancels: false}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 10772ms, reassign: orders}
  - {at: 49599ms, crash: n7}
expect:
  always: [it-ends, nothing-lost]
  eventually:
    - {partitions: replicated, within: 100s, after: 100s}
