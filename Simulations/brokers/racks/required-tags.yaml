# The streams of one topic require a tag that one server lacks.
#
# Why this exists: the broker refuses such a server. A drain that cannot end has to say so before its first move.
format: 1
name: required-tags
about: No plan names a node that lacks a required tag.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 140s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 3, size: 1MB}
  - {name: logs, partitions: 5, replicas: 3, size: 1MB}
brokers: {like: nats, tag: {nodes: [n1, n2, n3, n4], topics: [orders]}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {drain: n4, careful: true}}
  - {at: 100s, direct: {drain: n3, careful: true}}
expect:
  eventually:
    - {replicas: 0, at: n4, within: 35s, after: 60s}
    - {replicas: 5, at: n5, within: 5s, after: 130s}
  measure:
    objections: "== 1"
