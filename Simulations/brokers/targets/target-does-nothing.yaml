# A node should copy a lost replica, but its broker does nothing.
#
# Why this exists: no report says that a copy will never begin. The coordinator has to notice that there is no progress, and
# the next plan must not give the same replica to the same node again.
format: 1
name: target-does-nothing
about: A copy that makes no progress goes to another node.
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
  - {at: 80s, crash: n5}
  - {at: 80s, when: {after: add-learner}, for: 100s, broker-lie: {nodes: target, how: idle}}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {replicas: 0, at: n5, within: 35s, after: 95s}
