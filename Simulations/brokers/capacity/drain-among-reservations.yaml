# Each replica reserves far more than it holds. One of the two empty nodes has room for only two reservations.
#
# Why this exists: plans counted only the bytes on the disks, so such a drain was accepted and never ended.
format: 1
name: drain-among-reservations
about: A drain sends replicas where their reservations fit.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 1MB}
brokers: {like: nats, reserves: {each: 300MB, of: 700MB, on: n4}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n3, careful: true}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n3, within: 40s, after: 40s}
  measure:
    objections: "== 0"
