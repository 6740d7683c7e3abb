# For a minute and a half a broker accepts every step and does nothing.
#
# Why this exists: this is a hung broker with a healthy agent. It answers, so it is not dead. But it copies nothing, so
# moves that need it stall (Cruise Control #253: stuck at 371 of 430 GB, and stop does not stop it). Such a move must
# neither block the others for ever nor count as done.
format: 1
name: idle-broker
about: A broker that does nothing delays only the moves that need it, and in the end everything is replicated.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, stall_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 78s, for: 92s, broker-lie: {nodes: n4, how: idle}}
  - {at: 80s, crash: n5}
expect:
  always:
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - acknowledged-data-kept
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 60s}
    - {partitions: replicated, within: 100s, after: 190s}
