# The broker that leads some groups accepts every change, and makes none.
#
# Why this exists: when a move stalled, the node that was to receive it was blamed and got no replicas for half an hour. It
# had never been asked to copy.
format: 1
name: idle-leader
about: A healthy node is not blamed for a change that the group's leader never makes.
seeds: {count: 20, first: 1}
run: {warmup: 60s, until: 160s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, stall_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, broker-lie: {nodes: n1, how: idle}}
  - {at: 71s, direct: {drain: n2}}
expect:
  always: [everything-explained]
  measure:
    blamed: "== 0"
