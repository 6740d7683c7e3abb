# Three nodes restart one after the other, each once it is told that it can. Then one is drained, and uncordoned again.
#
# Why this exists: a restart or a drain takes leaders and replicas off a node. Without their return every upgrade would
# end with a proposal.
format: 1
name: leaders-return
about: With on-events, a node gets its leaders back after a restart, and its replicas after a drain.
seeds: {count: 5, first: 1}
run: {until: 300s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, approve: {}}
  - {at: 60s, stop-when-safe: {nodes: n1, down: 5s}}
  - {at: 90s, stop-when-safe: {nodes: n2, down: 5s}}
  - {at: 120s, stop-when-safe: {nodes: n3, down: 5s}}
  - {at: 180s, direct: {drain: n4}}
  - {at: 230s, direct: {uncordon: n4}}
expect:
  eventually:
    - {leads: "== 3", at: [n1, n2, n3, n4], within: 10s, after: 170s}
    - {replicas: "== 0", at: n4, within: 10s, after: 220s}
    - {replicas: "== 9", at: n4, within: 10s, after: 290s}
