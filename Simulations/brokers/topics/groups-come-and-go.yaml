# An application creates queues while the cluster runs, and later another one deletes its queues. At that moment one of the
# nodes that hold them is down. When it comes back, it still has them on its disk.
#
# Why this exists: in most brokers, groups are not declared in advance. They exist as long as applications use them. New
# ones must be balanced and maintained like the others. Groups that all brokers report as deleted are not lost. So Muster
# must not wait for them, count them as missing or copy them again.
format: 1
name: groups-come-and-go
about: Groups that applications create are managed, and those that they delete are forgotten.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 300s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 20MB}
  - {name: replies, partitions: 6, replicas: 3, size: 5MB}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, create: replies}
  - {at: 140s, crash: n5}
  - {at: 145s, delete: orders}
  - {at: 240s, restart: n5}
expect:
  always: [quorum-kept, plan-settles, everything-explained, moves-near-optimum]
  eventually:
    - {partitions: replicated, within: 10s, after: 60s}
    - {leads: "<= 2", at: n1, within: 30s, after: 90s}
    - {partitions: replicated, within: 10s, after: 130s}
    # Replicas of the remaining queues on n5 are copied to other nodes. The deleted queues are forgotten.
    - {replicas: "<= 4", at: all, within: 60s, after: 170s}
    - {partitions: replicated, within: 60s, after: 170s}
    - {partitions: known, at: all, within: 60s, after: 170s}
    - {partitions: known, at: all, within: 10s, after: 280s}
