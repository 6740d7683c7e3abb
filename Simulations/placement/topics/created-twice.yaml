# A broker holds partitions of the same names as the cluster's, but with groups of their own. Then another node dies.
#
# Why this exists: the lost replicas were placed on that broker, and overwrote the only copies of its own partitions.
format: 1
name: created-twice
about: A partition that was created twice is left alone until an operator decides.
seeds: {count: 20, first: 1}
run: {warmup: 30s, until: 90s}
nodes:
  count: 4
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, broker-lie: {nodes: n4, how: rival}}
  - {at: 40s, crash: n3}
expect:
  always: [nothing-lost, everything-explained]
