# A slow adapter adds a member for a move that Muster has given up, while the next move of that queue is running.
#
# Why this exists: that member was taken for one that an operator had added, and stayed.
format: 1
name: late-step-is-no-operators-wish
about: A member that Muster has asked for too late is removed again.
seeds: [20409]
run: {warmup: 30s, until: 611s, quiet: 191s, ends: settled}
nodes: {count: 5, config: {recover_after: 20s, stall_after: 20s, act: always, scale: 400}}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers:
  like: rabbitmq
  bandwidth: 10MB/s
  snapshots: true
  queueing: 8s
  idle: logs
  tell_progress: false
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 46s, direct: {drain: n5}}
- {at: 50s, for: 113s, crash: n2}
- {at: 140s, for: 31s, adapter-slow: {nodes: n4, changes: 60000ms}}
- {at: 177s, direct: {uncordon: n5}}
expect: {always: [it-ends]}
