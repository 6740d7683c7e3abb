# Applications have declared groups at brokers that do not know Muster, all over one connection. Then agents are started
# beside them. One node dies, and another one is drained.
#
# Why this exists: such groups are declared by no topic, and most brokers have no others. One node leads all of them, and
# lost replicas are never recovered. In these brokers a new replica votes before it has copied anything. If it is added
# while a dead member still counts, the group accepts no writes until the copy is complete.
format: 1
name: foreign-brokers
about: Groups that applications created are balanced, recovered and moved off a drained node, with brokers that have no learners.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 300s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, expected_members: 6}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 100s, crash: n5}
  - {at: 200s, direct: {drain: n4}}
expect:
  always: [quorum-kept, one-change-per-partition, acknowledged-data-kept, plan-settles, everything-explained, recovery-after-delay, moves-near-optimum]
  eventually:
    - {partitions: replicated, within: 20s, after: 80s}
    - {leads: "<= 4", at: n1, within: 20s, after: 80s}
    - {replicas: 0, at: n5, within: 60s, after: 140s}
    - {replicas: 0, at: n4, within: 60s, after: 230s}
    - {partitions: replicated, within: 20s, after: 280s}
  measure:
    unlawful_steps: "== 0"
