# A broker without replicas forms a cluster of its own. Then an operator drains another node.
#
# Why this exists: its agent is a member like the others, so Muster said "healthy" and tried to copy replicas there.
format: 1
name: broker-of-other-cluster
about: A broker of another cluster is named, and gets nothing.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, broker-fault: {nodes: n4, how: other-cluster}}
  - {at: 60s, direct: {drain: n3}}
expect:
  always: [green-is-true]
  eventually:
    - {reports: other-cluster, about: n4, within: 10s, after: 45s}
    - {replicas: 0, at: n3, within: 30s, after: 60s}
  measure:
    refused_steps: "== 0"
