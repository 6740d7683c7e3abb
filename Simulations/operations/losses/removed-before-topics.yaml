# A new cluster has no topics yet. The machine of the coordinator is destroyed, and the operator removes it.
#
# Why this exists: partitions are created once all expected members are present. The next coordinator still waited for the
# removed one, so no topic was ever created.
format: 1
name: removed-before-topics
about: No coordinator waits for a member that an operator has removed.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 100s}
nodes:
  count: 4
  racks: 4
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 2, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 22s, crash: n1}
  - {at: 40s, remove: n1}
  - {at: 50s, declare: orders}
expect:
  always: [everything-explained]
  eventually:
    - {partitions: replicated, within: 20s, after: 50s}
