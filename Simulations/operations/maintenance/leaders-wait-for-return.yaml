# A node dies and is back a minute later, long before its replicas are replaced. Meanwhile other nodes have taken over its
# leaders.
#
# Why this exists: balancing the remaining leaders would move them twice, because the node gets its share again when it is
# back. So no plan is made before that, and operators do not have to wonder what such a plan waits for.
format: 1
name: leaders-wait-for-return
about: Leaders are not balanced while a node may be back soon.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 180s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 5m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 100, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 60s, crash: n5}
expect:
  never:
    - {plan: made, by: all, from: 61s, to: 120s}
  eventually:
    - {leads: 0, at: n5, within: 10s, after: 65s}
    - {leads: ">= 16", at: n5, within: 30s, after: 120s}
  measure:
    moves: "== 0"
