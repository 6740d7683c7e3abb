# A node dies. The account has room for copies of the small topic, but not for one of the large topic.
#
# Why this exists: NATS still counted the dead replica. The copy took the account over its limit, and all its streams refused
# writes.
format: 1
name: repair-beyond-the-account
about: A repair that would exceed an account's limit is held back, and says why.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 4, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n4]
topics:
  - {name: archive, partitions: 1, replicas: 3, size: 280MB}
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: nats, account: 1GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, crash: n3}
expect:
  always: [no-harm]
  eventually:
    - {reports: not-enough-capacity, about: account, at: n1, within: 60s, after: 40s}
  measure:
    moves: "== 4"
