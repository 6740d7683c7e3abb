# An operator stops the server that leads JetStream's meta group.
#
# Why this exists: until another server is elected, no stream and no consumer can be created.
format: 1
name: meta-leader-stops
about: The lead of a watched group is handed over before a stop.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 90s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 1, size: 1MB}
brokers: {like: nats, quorum: [n3, n4, n5]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, stop-when-safe: {nodes: n3, down: 10s}}
expect:
  always: [stops-unnoticed]
  eventually:
    - {member: n3, is: left, at: n1, within: 15s, after: 45s}
