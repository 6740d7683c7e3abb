# A node is drained, and another one dies at the same moment. Only two copies may run at a time.
#
# Why this exists: if other moves use the whole budget, nothing is left for the recovery of a lost replica. And a group that
# has just moved a replica off the drained node needs another plan at once for the one that it has lost.
format: 1
name: recovery-beside-a-drain
about: A drain that is under way leaves room for recoveries.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 400s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, moves: 2}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 2MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 42s, append: {topic: orders, bytes: 300MB}}
  - {at: 100s, direct: {drain: n4}}
  - {at: 100s, crash: n5}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {replicas: "<= 5", at: n5, within: 25s, after: 110s}
