# A paused node is given up, but one of its groups has no majority for the repair. The node returns, and another member of
# that group dies.
#
# Why this exists: the repair replaced the healthy node, and the next plan copied the replica back to it.
format: 1
name: back-before-the-repair
about: A repair that has not begun is dropped once the member that it replaces is back.
seeds: {count: 10, first: 1}
run: {until: 105s}
nodes:
  count: 7
  racks: 2
  config: {recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 3, size: 10MB}
  - {name: logs, partitions: 1, replicas: 3, size: 400MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 27851ms, for: 21470ms, pause: n7}
  - {at: 36743ms, for: 27780ms, broker-crash: n4}
  - {at: 45915ms, for: 19103ms, cut: n2 <-> *}
  - {at: 47002ms, for: 22841ms, crash: n2}
expect:
  always: [plan-settles, quorum-kept]
  eventually:
    - {partitions: replicated, within: 30s, after: 75s}
  measure:
    moves: "<= 19"
