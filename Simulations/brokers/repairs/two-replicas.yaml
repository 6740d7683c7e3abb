# These brokers have no votes, as Kafka: a partition works with one replica in sync. One of five machines dies.
#
# Why this exists: if a partition has two replicas and loses one, the other one is no majority. Muster left such partitions
# with one replica for good.
format: 1
name: two-replicas
about: If no majority is needed, partitions with two replicas are repaired after a death.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 2, size: 5MB}
brokers: {foreign: true, votes: none}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, crash: n4}
expect:
  always: [acknowledged-data-kept, epoch-never-decreases, everything-explained]
  eventually:
    - {partitions: replicated, within: 45s, after: 50s}
  measure:
    unlawful_steps: "== 0"
