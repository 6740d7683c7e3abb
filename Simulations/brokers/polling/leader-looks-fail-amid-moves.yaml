# The adapter beside a leader fails while its groups are being moved. The brokers finish the moves.
#
# Why this exists: only a leader's agent numbers the changes of a group. Its last report outweighed all newer ones, so a
# healthy broker seemed to have lost its replica.
format: 1
name: leader-looks-fail-amid-moves
about: What other brokers say of a group outweighs the last report of a leader whose looks fail.
seeds: {count: 10, first: 1}
run: {until: 110s}
nodes:
  count: 5
  racks: 2
  config: {recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 2, size: 400MB}
  - {name: logs, partitions: 6, replicas: 2, size: 100MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20300ms, for: 30s, broker-fault: {nodes: n3, how: adapter-fails}}
expect:
  always: [recovery-after-delay, replacement-first]
  eventually:
    - {partitions: replicated, within: 60s, after: 50s}
