# Two brokers are drained, and some moves wait for a later batch.
#
# Why this exists: once the first broker was empty, those moves were planned again, and got other targets than the plan had shown.
format: 1
name: command-keeps-its-targets
about: A command makes the moves that it has shown.
seeds: [7000000278]
run: {warmup: 5s, until: 93s, ends: settled}
nodes:
  list:
  - {name: n1}
  - {name: n2}
  - {name: n3}
  - {name: n4}
  - {name: n5}
  - {name: n6}
  - {name: n7}
  config: {stall_after: 40s, balance: counts}
topics:
- {name: orders, partitions: 3, replicas: 3, size: 5MB, traffic: 4MB/s, skew: 10x}
- {name: logs, partitions: 7, replicas: 2, size: 1MB}
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, spread: true, disk: 100GB, needs: 2}
timeline:
- {at: 80s, command: {drain: [n2, n3]}}
expect: {always: [plan-is-kept]}
