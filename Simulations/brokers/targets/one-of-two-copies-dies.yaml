# A partition moves off two drained nodes. One target dies, and the other one finishes its copy. The adapters cannot cancel.
#
# Why this exists: four members then hold everything. The broker refuses a change to all four in place of one to three.
format: 1
name: one-of-two-copies-dies
about: A change that waits for a dead target is replaced by one with as many members.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 300s}
nodes:
  count: 6
  config: {recover_after: 10m, report_patience: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 200MB}
brokers: {like: kafka, throttles: false, cancels: false, report: 1s, election: 2s, bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, direct: pause}
  - {at: 71s, direct: {drain: n1}}
  - {at: 72s, direct: {drain: n3}}
  - {at: 75s, broker-slow: {nodes: n5, factor: 4x}}
  - {at: 80s, direct: resume}
  - {at: 85s, broker-crash: n5}
expect:
  always: [it-ends, no-harm]
  eventually:
    - {replicas: 0, at: n3, within: 200s, after: 80s}
