# An application asks for five replicas. One of five machines is destroyed, and an operator removes it.
#
# Why this exists: each group still counted the dead member as one of five, although only four nodes were left. There was no
# way to repair that, and the cluster was never healthy again.
format: 1
name: more-replicas-than-nodes
about: A group that wants more replicas than there are nodes has one on each node, and does not count removed nodes.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 160s}
nodes:
  count: 5
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 5, size: 1MB}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n5}
  - {at: 90s, remove: n5}
expect:
  always: [acknowledged-data-kept, quorum-kept, plan-settles]
  eventually:
    - {replicas: "== 0", at: n5, within: 30s, after: 90s}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
