# A follower's fetcher dies during a rebalance, and the follower takes over its copy.
#
# Why this exists: a stalled replica is lost although its node is up, so it does not wait for recover_after.
format: 1
name: stalled-replica-takes-over-a-copy
about: A stalled replica may take over a copy.
seeds: [5102675]
run: {until: 31s, ends: settled}
nodes: {count: 6, config: {recover_after: 20s, stall_after: 20s}}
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
brokers: {like: kafka, bandwidth: 10MB/s, queueing: 8s}
timeline:
  - {at: 5s, for: 31s, broker-fault: {nodes: n3, how: fetcher-dies}}
expect: {always: [recovery-after-delay]}
