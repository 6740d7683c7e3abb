# A drain is taken back while all followers lag, and the broker reports no progress.
#
# Why this exists: the cancel has to wait for the followers, which is no stall of the copy.
format: 1
name: unmeasured-copy-waits-for-its-cancel
about: A copy of unknown progress does not stall while it waits to be cancelled.
seeds: [6104581]
run: {warmup: 30s, until: 430s, quiet: 10s, ends: settled}
nodes: {count: 5, config: {recover_after: 20s, stall_after: 20s, act: on-events}}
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
brokers: {like: nats, bandwidth: 10MB/s, snapshots: true, idle: logs, tell_progress: false}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 52s, direct: {drain: n4}}
- {at: 88s, for: 3s, crash: n2}
- {at: 98s, append: {topic: orders, bytes: 1200MB}}
- {at: 410s, direct: {uncordon: n4}}
expect: {always: [progress-kept]}
