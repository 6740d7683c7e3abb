# The agents start beside brokers whose disks are more than half full. An operator drains a node as soon as they have reported.
#
# Why this exists: an agent reports nothing until it knows the other brokers' names. So its first room lacked its own replicas,
# and the node seemed full for ten more seconds.
format: 1
name: drain-after-first-report
about: A node's room is right from its first report on.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 120s}
nodes:
  count: 4
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics: |
  orders/0 200MB n1 n2 n3
  orders/1 200MB n2 n3 n4
  orders/2 200MB n3 n4 n1
  orders/3 200MB n4 n1 n2
brokers: {like: kafka, disk: 1200MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 9s, direct: {drain: n4, careful: true}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n4, within: 100s, after: 9s}
  measure:
    objections: "== 0"
