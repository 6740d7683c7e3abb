# A drain's copy fills its link, so the leader hears nothing from the receiver.
#
# Why this exists: the receiver looks cut off. Only its own position shows that data reaches it.
format: 1
name: copy-blocks-its-link
about: A receiver that its leader does not hear keeps its copy while that advances.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 170s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1GB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s, head_of_line: true}
timeline:
  - {at: 30s, direct: {drain: n3}}
expect:
  always: [progress-kept, blame-is-true]
  eventually:
    - {replicas: 0, at: n3, within: 130s, after: 30s}
  measure: {failed_moves: "== 0"}
