# Access rules hide a topic from the adapters. An operator wants to stop a node that holds it.
#
# Why this exists: Muster said "drained" and "can stop" about a broker that held the only copy of three partitions.
format: 1
name: hidden-topic
about: A node with replicas that Muster cannot see is neither healthy nor able to stop.
seeds: {count: 20, first: 1}
run: {warmup: 30s, until: 90s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
  - {name: secrets, partitions: 3, replicas: 1, size: 1MB}
brokers: {like: kafka, hidden: [secrets]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, stop-when-safe: {nodes: n1}}
expect:
  always: [green-is-true, stops-unnoticed]
  never:
    - {member: n1, is: left}
