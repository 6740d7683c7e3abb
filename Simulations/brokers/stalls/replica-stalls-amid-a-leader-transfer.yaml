# A leader transfer waits for a follower whose storage hangs, until that replica is given up.
#
# Why this exists: the transfer then rebuilt the replica on the same node, without asking the planner for a healthy one.
format: 1
name: replica-stalls-amid-a-leader-transfer
about: A stalled replica is rebuilt on another node, although its group is being changed.
seeds: [5101605]
run: {warmup: 20s, until: 134s}
nodes:
  count: 7
  racks: 3
  config: {recover_after: 40s, stall_after: 20s, act: on-events, scale: 400}
voters: [n1, n3, n4]
topics: |
  orders/0 10MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n7
  logs/5 1MB n6 n7 n1
  logs/6 1MB n7 n1 n2
brokers: {bandwidth: 10MB/s, like: rabbitmq}
timeline:
  - {at: 2s, for: 85s, crash: n7}
  - {at: 35s, for: 100s, broker-fault: {nodes: n1, how: storage-hangs}}
expect: {always: [no-harm]}
