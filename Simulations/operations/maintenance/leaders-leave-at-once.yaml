# One of four brokers lags behind. Then an operator announces maintenance for another node.
#
# Why this exists: all leaders of a node in maintenance waited for a replica that had a sixth of its data, because it was
# the next leader in the plan. Another replica was in sync. The node was stopped while it still led.
format: 1
name: leaders-leave-at-once
about: A node in maintenance hands its leaders to any replica in sync, and does not wait for a lagging one.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 220s}
nodes:
  count: 4
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, expected_members: 4}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 16, replicas: 3, size: 20MB}
brokers: {foreign: true, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 150s, broker-slow: {nodes: n3, factor: 1000x}}
  - {at: 151s, append: {topic: orders, bytes: 5MB}}
  - {at: 170s, direct: {maintenance: n4, lasts: 10m}}
expect:
  always: [quorum-kept, acknowledged-data-kept, everything-explained]
  never:
    - {plan: copies, by: all, from: 151s}
  eventually:
    - {leads: "> 0", at: n4, within: 1s, after: 168s}
    - {leads: 0, at: n4, within: 5s, after: 170s}
  measure:
    unlawful_steps: "== 0"
