# The only other node has room for two of the twelve reservations of a node that is to be drained.
#
# Why this exists: such a drain was accepted and never ended.
format: 1
name: drain-beyond-reservations
about: A drain whose reservations do not fit is refused at the start.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 1MB}
brokers: {like: nats, reserves: {each: 300MB, of: 700MB, on: n4}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n3, careful: true}}
expect:
  measure:
    moves: "== 0"
    objections: "== 1"
