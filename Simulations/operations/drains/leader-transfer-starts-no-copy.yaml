# Two brokers are drained, one of which is dead. The other one leads partitions that lose both.
#
# Why this exists: after the first swap, the leader transfer had the final list, and so started the second copy without a throttle.
format: 1
name: leader-transfer-starts-no-copy
about: The second copy of a partition keeps the rate limit, too.
seeds: [7000001330]
run: {warmup: 5s, until: 300s, ends: settled}
nodes:
  list:
  - {name: n1}
  - {name: n2}
  - {name: n3}
  - {name: n4}
  - {name: n5}
  config: {stall_after: 40s, balance: load, copy_rate: 2MB/s}
topics:
- {name: orders, partitions: 7, replicas: 3, size: 20MB}
- {name: logs, partitions: 5, replicas: 3, size: 1MB}
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, spread: true, disk: 100GB, needs: 2}
timeline:
- {at: 10s, broker-crash: n2}
- {at: 90s, command: {drain: [n2, n3]}}
expect: {always: [plan-is-kept]}
