# A host dies. The agents know it after six seconds, the other brokers only after twenty. Meanwhile an operator wants to
# stop another node.
#
# Why this exists: a broker that others still count as in sync is usually one whose agent alone is missing. Just after a
# death it is not.
format: 1
name: stop-just-after-a-death
about: A node does not stop on the strength of a broker whose host has just died.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 130s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, election: 20s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {maintenance: n2, lasts: 10m}}
  - {at: 60s, for: 50s, crash: n3}
  - {at: 68s, stop-when-safe: {nodes: n2, down: 5s}}
expect:
  always: [stops-unnoticed]
  never:
    - {member: n2, is: left, from: 50s, to: 110s}
