# A second member is cut off during the copy of a RabbitMQ repair.
#
# Why this exists: the copy was reported as stalled, although only the quorum was missing.
format: 1
name: repair-without-a-quorum-is-postponed
about: A copy is not blamed for a lost quorum.
seeds: [30682]
run: {warmup: 20s, until: 128s, ends: settled}
nodes:
  count: 7
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: always, scale: 4000}
voters: [n1, n3, n4]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n7
  logs/5 1MB n6 n7 n1
  logs/6 1MB n7 n1 n2
brokers: {bandwidth: 10MB/s, like: rabbitmq}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, for: 380s, crash: n2}
- {at: 70s, when: {copied: 20%}, for: 180s, broker-fault: {nodes: n3, how: cut-off}}
expect: {always: [progress-kept]}
