# A cluster has one controller, and an operator asks that node whether it can stop.
#
# Why this exists: other groups with one member may stop. Without this one, the brokers that stay elect and create nothing.
format: 1
name: only-controller
about: The only member of the brokers' own quorum does not stop.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 90s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 1, size: 1MB}
brokers: {like: kafka, quorum: [n3]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, stop-when-safe: {nodes: n3}}
expect:
  never:
    - {member: n3, is: left}
