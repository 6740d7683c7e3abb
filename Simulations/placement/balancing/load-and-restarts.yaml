# A balanced cluster with a load that is written to restarts its nodes one after the other.
#
# Why this exists: an agent that has forgotten its averages makes the load look uneven, and replicas are copied for
# nothing.
format: 1
name: load-and-restarts
about: A rolling restart copies nothing, and the traffic stays known.
seeds: {count: 3, first: 1}
run: {until: 900s, warmup: 480s}
nodes:
  count: 4
  config: {balance: load, balance_after: 2m}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 60, replicas: 2, size: 500MB, traffic: 1MB/s, skew: 20x}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 500s, stop-when-safe: {nodes: n1, down: 5s}}
  - {at: 540s, stop-when-safe: {nodes: n2, down: 5s}}
  - {at: 580s, stop-when-safe: {nodes: n3, down: 5s}}
  - {at: 620s, stop-when-safe: {nodes: n4, down: 5s}}
expect:
  measure:
    moves: "== 0"
    load_peak: "<= 110"
