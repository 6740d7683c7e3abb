# A node is away a little longer than `recover_after`, and comes back while its replicas are being copied.
#
# Why this exists: most nodes that are late are not lost. Finishing copies that are no longer needed costs as much as the
# loss itself.
format: 1
name: back-in-mid-copy
about: If a node comes back, the copies that should replace its replicas are stopped.
seeds: {count: 3, first: 1}
run: {warmup: 80s, until: 300s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 300MB}
brokers: {bandwidth: 30MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 100s, for: 24s, crash: n5}
expect:
  always: [quorum-kept, everything-explained]
  measure:
    moves: "<= 2"
