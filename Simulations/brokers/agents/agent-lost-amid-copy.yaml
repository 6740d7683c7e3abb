# A new node copies its first replica. Its agent crashes, and its broker goes on copying.
#
# Why this exists: only replicas in sync showed that a broker runs without its agent. So the copy was given up, and made
# again elsewhere.
format: 1
name: agent-lost-amid-copy
about: A broker that is copying counts as running, although its agent is missing.
seeds: {count: 5, first: 1}
run: {warmup: 60s, until: 200s}
nodes:
  count: 5
  config: {recover_after: 20s, report_patience: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 600MB}
brokers: {like: kafka, report: 1s, bandwidth: 30MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, for: 60s, broker-slow: {nodes: [n4, n5], factor: 3x}}
  - {at: 70s, direct: {drain: n3}}
  - {at: 70s, when: {copied: 10%}, for: 100s, agent-crash: target}
expect:
  always: [no-harm, nothing-lost]
  eventually:
    - {replicas: 0, at: n3, within: 100s, after: 70s}
  measure:
    changes: "<= 1"
