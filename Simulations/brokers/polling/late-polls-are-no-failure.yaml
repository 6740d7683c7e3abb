# A node crashes, and the copies of its repair make the polls of healthy brokers late.
#
# Why this exists: polls that timed out counted as a failure, so a node without any fault was avoided.
format: 1
name: late-polls-are-no-failure
about: Late polls enter no node's record.
seeds: [9302081]
run: {warmup: 30s, until: 95s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 20s, stall_after: 20s, act: always, scale: 400}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  orders/2 1200MB n3 n4 n5
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers:
  like: nats
  bandwidth: 10MB/s
  snapshots: true
  queueing: 20s
  idle: logs
  head_of_line: true
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 36s, for: 56s, crash: n1}
expect: {always: [blame-is-true]}
