# A copy fills its link: the leader does not hear the receiver, and the polls of the receiver time out.
#
# Why this exists: nothing shows that the receiver has stopped, or that its copy has.
format: 1
name: copy-silences-its-receiver
about: A receiver whose polls time out keeps its copy.
run: {warmup: 20s, until: 260s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1500MB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s, head_of_line: true}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 35s, for: 150s, adapter-slow: {nodes: n4, polls: 90s}}
expect:
  always: [progress-kept, blame-is-true]
  eventually:
    - {replicas: 0, at: n3, within: 200s, after: 30s}
  measure: {failed_moves: "== 0"}
