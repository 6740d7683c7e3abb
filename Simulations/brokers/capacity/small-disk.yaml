# The fourth broker has a small disk, and the fifth a limit of its own. An operator tries to drain a node.
#
# Why this exists: a drain filled a broker's disk, and the broker ended. Copies raised another one's disk alarm.
format: 1
name: small-disk
about: Nodes get only what fits, and a drain that does not fit is refused before the first move.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 120s}
nodes:
  count: 5
  own: {n4: {disk: 250MB}, n5: {disk: 1GB, reserve: 700MB}}
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 100MB}
brokers: {like: rabbitmq, disk: 10GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, direct: {drain: n3, careful: true}}
expect:
  always: [no-harm]
  never:
    - {plan: copies, by: all, from: 65s}
  eventually:
    - {replicas: 1, at: n4, within: 5s, after: 110s}
    - {replicas: 2, at: n5, within: 5s, after: 110s}
  measure:
    objections: "== 1"
