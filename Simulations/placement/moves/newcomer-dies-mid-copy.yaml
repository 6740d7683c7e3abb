# A new broker gets its share, and dies for good while it copies.
#
# Why this exists: no partition lacks the replicas that it should have got, so no later plan mentions these partitions
# again. Their moves have to end by themselves. A move that waits for the dead node would keep its place in the budget, and
# show a copy that never ends.
format: 1
name: newcomer-dies-mid-copy
about: A copy that only improves the balance is dropped soon after its target has died.
seeds: {count: 3, first: 1}
run: {warmup: 100s, until: 240s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, stall_after: 300s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 100MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 110s, join: 1}
  - {at: 110s, when: {copied: 50%}, crash: target}
expect:
  always: [quorum-kept, one-change-per-partition, replacement-first, everything-explained]
  eventually:
    - {partitions: replicated, within: 10s, after: 100s}
    - {replicas: 0, at: n10, within: 40s, after: 160s}
  measure:
    unlawful_steps: "== 0"
