# For a while the adapter beside one server cannot see an account. An operator asks that node whether it can stop.
#
# Why this exists: the groups of that account may need the node.
format: 1
name: account-without-user
about: A node whose adapter cannot see everything is named, and does not stop.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 1, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, for: 35s, broker-fault: {nodes: n3, how: partly-seen}}
  - {at: 55s, stop-when-safe: {nodes: n3, down: 10s}}
expect:
  always: [green-is-true]
  never:
    - {member: n3, is: left, from: 10s, to: 80s}
  eventually:
    - {reports: not-seen, about: account, within: 10s, after: 45s}
    - {member: n3, is: left, at: n1, within: 15s, after: 80s}
