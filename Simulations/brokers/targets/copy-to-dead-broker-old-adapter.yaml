# A node is drained. The broker that receives its replicas crashes while it copies, and its agent lives on. The adapters
# cannot cancel a change.
#
# Why this exists: a present agent counted as a present broker. Seven reassignments hung for seven minutes, and Muster
# blamed three healthy brokers.
format: 1
name: copy-to-dead-broker-old-adapter
about: A move to a dead broker is replaced even if the adapter cannot cancel it.
seeds: {count: 3, first: 1}
run: {warmup: 280s, until: 500s}
nodes:
  count: 5
  config: {recover_after: 15m, report_patience: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 2, size: 500MB}
brokers: {like: kafka, cancels: false, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 300s, direct: {drain: n1}}
  - {at: 300s, when: {copied: 20%}, broker-crash: target}
expect:
  always: [it-ends, no-harm, nothing-lost]
  eventually:
    - {replicas: 0, at: n1, within: 160s, after: 300s}
  measure:
    blamed: "== 0"
