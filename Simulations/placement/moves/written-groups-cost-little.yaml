# Five hundred groups on five nodes are written to, and their sizes change all the time.
#
# Why this exists: each changed byte counter published its page of reports again, once a second.
format: 1
name: written-groups-cost-little
about: Groups that are written to cost less than a kilobyte of gossip a second.
seeds: {count: 1, first: 1}
run: {until: 500s, warmup: 200s}
nodes:
  count: 5
  config: {act: never}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 500, replicas: 3, size: 100kB, traffic: 100kB/s, skew: 10x, swing: 50%, day: 1h}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  measure:
    bytes_per_node_second: "<= 1000"
