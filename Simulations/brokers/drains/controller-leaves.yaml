# A member of the brokers' own quorum is drained, and leaves.
#
# Why this exists: the broker goes on counting that node, and its quorum then survives one failure less.
format: 1
name: controller-leaves
about: Muster names what stays on an emptied node, and the command that removes the node from its broker.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 3, size: 1MB}
brokers: {like: kafka, quorum: [n1, n2, n5]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, direct: {drain: n5}}
  - {at: 90s, leave: n5}
expect:
  eventually:
    - {says: quorum controllers, within: 10s, after: 75s}
    - {says: "If that node is to stay, start its agent", at: [n1, n2, n3, n4], within: 15s, after: 90s}
    - {says: "run: forget n5", at: [n1, n2, n3, n4], within: 15s, after: 90s}
