# In these groups a new replica votes at once. One node is drained, and another one dies while the copies are under way.
#
# Why this exists: such a group removes a replica only when all others have caught up, and a dead one never does. If the
# first change had to finish before the next one, queues stayed a replica short for ten minutes, until the change was given
# up as stalled.
format: 1
name: death-beside-a-replacement
about: If new replicas vote at once, a death during a replacement is included in the change that is under way.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 400s}
nodes:
  count: 5
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, expected_members: 5, moves: 50, moves_in: 50, moves_out: 50}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 50MB}
brokers: {foreign: true, bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 149s, for: 50s, broker-slow: {nodes: all, factor: 10x}}
  - {at: 150s, direct: {drain: n4}}
  - {at: 155s, crash: n5}
expect:
  always: [quorum-kept, one-change-per-partition, acknowledged-data-kept, plan-settles, everything-explained, recovery-after-delay]
  eventually:
    - {replicas: 0, at: n5, within: 60s, after: 240s}
    - {replicas: 0, at: n4, within: 60s, after: 240s}
    - {partitions: replicated, within: 60s, after: 240s}
  measure:
    unlawful_steps: "== 0"
