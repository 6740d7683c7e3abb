# A broker loses its disk, and its node is drained while the replicas are still being copied back.
#
# Why this exists: in these brokers a new member votes at once. A group of three with one member that lags behind keeps its
# majority. With a new member beside that one, two of four would be up to date, and the group would accept no writes until
# one of the others has caught up.
format: 1
name: laggard-leaves
about: If new members vote at once, a lagging member that has to leave is removed before another one is added.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, expected_members: 6}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
brokers: {foreign: true, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 150s, broker-restart: {n5: lose}}
  - {at: 153s, direct: {drain: n5}}
expect:
  always: [quorum-kept, one-change-per-partition, acknowledged-data-kept, plan-settles, everything-explained]
  eventually:
    - {replicas: 0, at: n5, within: 100s, after: 160s}
    - {partitions: replicated, within: 20s, after: 280s}
  measure:
    unlawful_steps: "== 0"
