# An operator drains a node, and cancels all moves while the first copies are under way.
#
# Why this exists: Muster said that all moves were given up, and the broker went on copying at full speed.
format: 1
name: cancel-new-member
about: A cancelled copy stops in the broker, and the group keeps its former members.
seeds: {count: 20, first: 1}
run: {warmup: 90s, until: 200s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 200MB}
brokers: {like: rabbitmq, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 99s, broker-slow: {nodes: all, factor: 10x}}
  - {at: 100s, direct: {drain: n1}}
  - {at: 115s, direct: cancel}
expect:
  always: [replacement-first, quorum-kept, nothing-lost]
  eventually:
    - {partitions: replicated, within: 12s, after: 115s}
    - {replicas: 3, at: n1, within: 5s, after: 190s}
  measure:
    moves: "== 0"
