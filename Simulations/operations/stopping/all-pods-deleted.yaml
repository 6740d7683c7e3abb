# An operator deletes all Pods of a StatefulSet at once. Each comes back some seconds after it has stopped.
#
# Why this exists: if two nodes ask at the same moment whether they can stop, they must not both get a yes. And if all
# voters are about to stop, some of them still has to lead until its turn comes.
format: 1
name: all-pods-deleted
about: Nodes that should stop at the same time stop one after the other.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 4
  config: {recover_after: 5m, stabilize: 2s, renew: 1s, expected_members: 4}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 5MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, stop-when-safe: {nodes: "n[1-4]", down: 8s}}
expect:
  always: [stops-unnoticed, quorum-kept, acknowledged-data-kept, everything-explained]
  eventually:
    - {member: n1, is: left, at: n2, within: 60s, after: 60s}
    - {partitions: replicated, within: 60s, after: 200s}
  measure:
    moves: "== 0"
