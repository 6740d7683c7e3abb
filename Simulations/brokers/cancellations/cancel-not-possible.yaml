# An operator cancels all moves, but the adapters are of a release that cannot stop a change.
#
# Why this exists: to ask such an adapter for another change only earns refusals. The copy has to end, and the move says why
# it goes on.
format: 1
name: cancel-not-possible
about: A change that the adapter cannot stop is left to end.
seeds: {count: 10, first: 1}
run: {warmup: 90s, until: 260s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 200MB}
brokers: {like: kafka, cancels: false, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 99s, broker-slow: {nodes: all, factor: 10x}}
  - {at: 100s, direct: {drain: n1}}
  - {at: 115s, direct: cancel}
expect:
  always: [replacement-first, nothing-lost]
  eventually:
    - {partitions: replicated, within: 130s, after: 120s}
  measure:
    refused_steps: "== 0"
