# A node is drained. The account has room for one more replica at a time.
#
# Why this exists: each copy fits, but not all of them side by side.
format: 1
name: drain-within-the-account
about: Copies take turns within an account's limit.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 2MB}
brokers: {like: nats, account: 75MB, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n3, careful: true}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n3, within: 100s, after: 40s}
