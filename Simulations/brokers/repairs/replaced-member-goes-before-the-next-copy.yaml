# A RabbitMQ rebalance replaces two members, and the first of them crashes.
#
# Why this exists: it kept its vote during the second copy, so one more failure would have stopped writes.
format: 1
name: replaced-member-goes-before-the-next-copy
about: A member that is down goes as soon as its replacement votes.
seeds: [30896]
run: {warmup: 30s, until: 162s, ends: settled}
nodes: {count: 6, racks: 3, config: {recover_after: 40s, stall_after: 20s, act: always, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, queueing: 4s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 54s, for: 68s, broker-crash: n2}
- {at: 154s, for: 82s, adapter-slow: {nodes: all, polls: 1000ms}}
expect: {always: [returned-replica-kept]}
