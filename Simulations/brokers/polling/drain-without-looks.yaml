# The adapter beside a healthy broker fails for good, and the operator drains that node.
#
# Why this exists: the coordinator cannot tell how such a replica is, so it would drop it before it adds another one. The
# leader's agent sees that the replica is complete, and must neither drop it nor refuse for ever.
format: 1
name: drain-without-looks
about: A replica that holds everything is replaced before it is dropped, although its own agent cannot see it.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 10MB}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 42s, direct: {maintenance: n4, lasts: 10s}}
  - {at: 50s, broker-fault: {nodes: n4, how: adapter-fails}}
  - {at: 60s, direct: {drain: n4}}
expect:
  always: [quorum-kept, replacement-first, no-harm]
  eventually:
    - {replicas: 0, at: n4, within: 60s, after: 60s}
