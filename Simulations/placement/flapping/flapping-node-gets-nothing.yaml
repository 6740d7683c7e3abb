# A node has crashed and come back several times. Then another node is drained.
#
# Why this exists: a node that has just come back for the tenth time has the most free space. But whatever it gets is lost
# with its next crash.
format: 1
name: flapping-node-gets-nothing
about: Replicas move to stable nodes, not to a flapping one.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 5
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 2, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 100s, flap: {nodes: n5, down: 10s, up: 6s}}
  - {at: 180s, direct: {drain: n4}}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {replicas: 0, at: n4, within: 30s, after: 180s}
    - {replicas: "<= 5", at: n5, within: 1s, after: 240s}
