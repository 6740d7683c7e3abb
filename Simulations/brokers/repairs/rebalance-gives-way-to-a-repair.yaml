# A drained node crashes while a rebalance copies one of its queues within another rack.
#
# Why this exists: the copy cannot replace the lost replica without crowding its rack, and the repair must not wait for it.
format: 1
name: rebalance-gives-way-to-a-repair
about: A copy that only balances is cancelled for a repair in another rack.
seeds: [9100283]
run: {warmup: 30s, until: 83s, ends: settled}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: always, scale: 400}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, idle: logs, head_of_line: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 47s, direct: {drain: n4}}
- {at: 48s, for: 74s, crash: n4}
expect: {always: [progress-kept]}
