# Other data fills the disk of a broker that copies a large replica.
#
# Why this exists: the copy would take the rest of the disk.
format: 1
name: disk-fills-amid-copy
about: A copy whose target runs out of room is cancelled, and another node gets the replica.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 500MB}
brokers: {like: kafka, disk: 10GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, broker-slow: {nodes: n4, factor: 10x}}
  - {at: 40s, direct: {cordon: n5}}
  - {at: 45s, direct: {drain: n3}}
  - {at: 60s, broker-fault: {nodes: n4, how: disk-fills}}
  - {at: 85s, direct: {uncordon: n5}}
expect:
  eventually:
    - {replicas: 1, at: n4, within: 10s, after: 50s}
    - {replicas: 0, at: n4, within: 20s, after: 60s}
    - {reports: disk-full, about: n4, within: 10s, after: 60s}
    - {replicas: 0, at: n3, within: 100s, after: 85s}
  measure:
    moves: "== 1"
