# Two brokers join, and the plan has more moves than are published at a time. Each partition counts for 4,000.
#
# Why this exists: the rest was planned again from the state in between, which copied up to twice as many replicas.
format: 1
name: long-plan-is-kept-whole
about: A long plan is carried out in parts, without planning again.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 200s}
nodes: {count: 4, config: {act: on-events, balance: load, scale: 4000}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 16, replicas: 2, size: 100MB, traffic: 2MB/s, skew: 10x}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, join: 2}
expect:
  always: [plan-settles]
  measure:
    moves: "<= 18"
