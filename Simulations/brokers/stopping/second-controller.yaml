# One of three controllers is down for a while, and an operator asks a second one whether it can stop. No partition needs
# either.
#
# Why this exists: Muster knew only partitions. It said yes, and nothing could be created any more.
format: 1
name: second-controller
about: A node does not stop while the brokers' own quorum needs it.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 1, size: 1MB}
brokers: {like: kafka, quorum: [n2, n3, n4]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, for: 45s, broker-crash: n4}
  - {at: 60s, stop-when-safe: {nodes: n3, down: 30s}}
expect:
  never:
    - {member: n3, is: left, from: 10s, to: 90s}
  eventually:
    - {member: n3, is: left, at: n1, within: 20s, after: 90s}
