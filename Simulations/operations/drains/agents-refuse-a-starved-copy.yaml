# Agents with a rate limit are asked to drain a broker whose partition gets more writes than that.
#
# Why this exists: only a command without agents refused such a drain. With agents it never ended.
format: 1
name: agents-refuse-a-starved-copy
about: Agents refuse an operation whose copy cannot outrun the writes.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 150s, data: in-place}
nodes: {count: 4, config: {act: on-events, copy_rate: 4MB/s}}
voters: [n1]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 40MB, traffic: 5MB/s}
brokers: {like: kafka, bandwidth: 100MB/s, spread: true}
timeline:
  - {at: 130s, direct: {drain: n2, careful: true}}
expect:
  measure: {moves: "== 0", objections: "== 1"}
