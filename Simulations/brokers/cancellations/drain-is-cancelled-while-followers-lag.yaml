# A drain is cancelled while all followers lag, and the adapter reports no progress.
#
# Why this exists: a copy that cannot be taken back yet has not stalled, and its node is not to blame.
format: 1
name: drain-is-cancelled-while-followers-lag
about: A cancelled copy is not reported as stalled.
seeds: [502966]
run: {until: 150s, ends: settled}
nodes: {count: 4, racks: 3, config: {stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, queueing: 20s, tell_progress: false}
timeline:
- at: 5s
  for: 218s
  adapter-slow: {nodes: n4, polls: 1000ms, changes: 1000ms, starts: 2500ms}
- {at: 20s, direct: {drain: n1}}
- {at: 73s, append: {topic: orders, bytes: 600MB}}
- {at: 129s, direct: {uncordon: n1}}
expect: {always: [progress-kept]}
