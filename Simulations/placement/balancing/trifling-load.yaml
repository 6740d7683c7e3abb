# Partitions differ fiftyfold, but the largest has a megabyte, and the busiest gets a kilobyte a second.
#
# Why this exists: queues are nearly empty most of the time. Their sizes are noise.
format: 1
name: trifling-load
about: Loads of a few kilobytes move nothing.
seeds: {count: 3, first: 1}
run: {until: 400s, warmup: 40s}
nodes:
  count: 4
  config: {balance: load, balance_after: 1m}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 40, replicas: 3, size: 1MB, traffic: 1kB/s, skew: 50x}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  measure:
    changes: "== 0"
