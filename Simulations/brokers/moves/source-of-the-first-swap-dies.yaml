# Two replicas of a stream are drained, and the source of the first copy dies. The adapter takes any other list for a cancel.
#
# Why this exists: the step that removes the dead source must name the members of the running move.
format: 1
name: source-of-the-first-swap-dies
about: The removal of a dead source keeps the running copy.
run: {warmup: 10s, until: 600s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: nats, cancels: false, bandwidth: 5MB/s}
timeline:
  - {at: 12s, direct: pause}
  - {at: 13s, direct: {drain: n2}}
  - {at: 14s, direct: {drain: n3}}
  - {at: 16s, direct: resume}
  - {at: 40s, crash: n2}
expect:
  always: [no-wasted-copy, progress-kept]
