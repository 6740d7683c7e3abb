# NATS ends a move between two polls, and the new replica's node dies at once.
#
# Why this exists: Muster kept asking NATS to drop that replica without a replacement, which NATS cannot do. The repair waited for it.
format: 1
name: target-dies-as-move-ends
about: A stream is repaired if the target of its move dies before Muster has seen the copy complete.
seeds: {count: 4, first: 1}
run: {warmup: 30s, until: 70s}
nodes: {count: 5, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n3]
topics: |
  orders/0 90MB n1 n2 n3
brokers: {like: nats, election: 100ms}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 31s, direct: {cordon: n5}}
  - {at: 35s, direct: {drain: n3}}
  - {at: 36400ms, crash: n4}
  - {at: 38s, direct: {uncordon: n5}}
expect:
  eventually:
    - {partitions: replicated, within: 5s, after: 60s}
