# An operator has given each queue a fourth member. A node joins during a drain.
#
# Why this exists: a queue whose fourth member was still copying lost it without an approval.
format: 1
name: joiner-amid-a-drain-of-a-grown-queue
about: A drain keeps the size to which a queue is growing.
seeds: [2008554561, 1, 2, 3, 4, 5]
run: {warmup: 30s, until: 300s}
nodes: {count: 5, config: {act: on-events, balance: load, recover_after: 15s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 500MB}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, grow: orders}
  - {at: 60s, direct: {drain: n4}}
  - {at: 62s, join: 1}
expect:
  measure:
    resized: "== 0"
