# The coordinator dies, whichever node it is, together with its replicas.
#
# Why this exists: recovery must not depend on the one node that plans it. In other systems the death of a leader in the
# middle of its work has blocked clusters for good if no node could take over its epoch, and has split them if two nodes
# could. Here two of the three voters are left. They agree on a successor with a higher epoch. It continues from what the
# groups have committed, not from what the old plan intended.
format: 1
name: coordinator-death
about: Another voter takes over with a higher epoch and recovers the replicas of the dead coordinator.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 150s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, crash: coordinator}
expect:
  always:
    - moves-near-optimum
    - incarnation-monotonic
    - no-resurrection
    - datagram-fits-mtu
    - replicas-in-distinct-racks
    - one-change-per-partition
    - epoch-never-decreases
    - quorum-kept
  never:
    - {member: healthy, is: dead}
  eventually:
    - {coordinator: agree, within: 10s, after: 40s}
    - {partitions: replicated, within: 10s, after: 40s}
    - {member: crashed, is: dead, at: all, within: 20s, after: 50s}
    - {coordinator: agree, within: 40s, after: 51s}
    - {partitions: replicated, within: 80s, after: 60s}
    - {partitions: known, at: all, within: 80s, after: 60s}
  measure:
    # 12 partitions of three replicas on six nodes: six on each.
    moves: "== 6"
