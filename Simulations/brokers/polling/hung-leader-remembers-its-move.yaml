# A RabbitMQ leader hangs for long, just after a repair has added a member.
#
# Why this exists: its agent forgot the move, so the extra member was taken for an operator's.
format: 1
name: hung-leader-remembers-its-move
about: A move stays open while its broker does not answer.
seeds: [30217]
run: {warmup: 20s, until: 611s, quiet: 191s, ends: settled}
nodes:
  count: 7
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: on-events, scale: 1}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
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
- {at: 2s, for: 322s, broker-crash: n7}
- {at: 40s, when: {copied: 39%}, for: 100s, broker-fault: {nodes: leader, how: hung}}
expect: {always: [it-ends]}
