# All polls become slow in the middle of a repair.
#
# Why this exists: without timely polls, nothing shows the progress of the copy, and nothing proves that it has none.
format: 1
name: all-polls-slow-down-during-a-repair
about: A copy is not abandoned because polls are late.
seeds: [9573479]
run: {warmup: 30s, until: 145s, ends: settled}
nodes: {count: 5, config: {recover_after: 40s, stall_after: 20s, act: always, scale: 400}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, queueing: 4s, head_of_line: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 42s, for: 108s, crash: n1}
- {at: 100s, for: 208s, adapter-slow: {nodes: all, polls: 60000ms}}
expect: {always: [progress-kept]}
