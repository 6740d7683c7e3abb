# A new node gets its first replicas. When most of one is copied, its broker restarts and has to copy from the first byte
# again.
#
# Why this exists: many brokers restart a snapshot from the beginning after a lost connection or a restart. For a long copy,
# it takes longer than `stall_after` to get back to where it was. A coordinator that takes this for a stall discards the
# second copy, too, and gives no more replicas to a healthy node.
format: 1
name: copy-begins-anew
about: If a copy is interrupted and starts again from the first byte, the coordinator waits for it.
seeds: {count: 20, first: 1}
run: {warmup: 50s, until: 160s}
nodes:
  count: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, stall_after: 5s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 200MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, join: 1}
  - {at: 60s, when: {copied: 80%}, broker-restart: {target: lose}}
expect:
  always: [quorum-kept, replacement-first, plan-settles, everything-explained]
  never:
    - {plan: copies, by: all, from: 80s}
  eventually:
    - {replicas: 3, at: n4, within: 60s, after: 70s}
    - {partitions: replicated, within: 10s, after: 140s}
