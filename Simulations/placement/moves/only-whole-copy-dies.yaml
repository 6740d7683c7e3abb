# Partitions were just created, and their followers are still copying, when the only node with all data of some partitions
# dies.
#
# Why this exists: such a group has a majority, but no member that can lead it. So it can neither be copied nor changed. A
# coordinator that still tries to move its replicas waits for ever, and blames the target nodes. It has to report which node
# the partition waits for, and do the rest of its work.
format: 1
name: only-whole-copy-dies
about: If the only complete replica is on a dead node, nothing moves, no node is blamed, and the copies continue when it is back.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 4
  racks: 4
  config: {recover_after: 20s, stabilize: 1s, renew: 1s, stall_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 100MB}
brokers: {bandwidth: 5MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 1s, when: {after: create}, for: 120s, crash: leader}
expect:
  always: [quorum-kept, everything-explained, acknowledged-data-kept]
  eventually:
    - {partitions: replicated, within: 100s, after: 150s}
  measure:
    # Three partitions are first created elsewhere, and some replicas move for balance in the end.
    moves: "<= 10"
