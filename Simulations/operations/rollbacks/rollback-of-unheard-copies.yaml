# A new broker gets its first copies. At that moment an operator rolls the plan back. The network is slow, so the
# coordinator does not know of the copies yet.
#
# Why this exists: the coordinator did not undo copies that it did not know of. They stayed as learners that no plan
# removes, because no other plan is made after a rollback.
format: 1
name: rollback-of-unheard-copies
about: A rollback also removes copies that had just begun when it was ordered.
seeds: {count: 7, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 200ms, max: 400ms}}}
timeline:
  - {at: 80s, join: 1}
  - {at: 80s, when: {after: add-learner}, direct: rollback}
expect:
  always: [quorum-kept, replacement-first, one-change-per-partition, everything-explained]
  never:
    - {plan: made, by: all, from: 180s}
  eventually:
    - {replicas: 0, at: n10, within: 80s, after: 100s}
    - {partitions: replicated, within: 20s, after: 180s}
  measure:
    unlawful_steps: "== 0"
    objections: "== 0"
