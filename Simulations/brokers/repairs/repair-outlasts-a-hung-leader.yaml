# A RabbitMQ leader hangs during a repair, for longer than a move may stall.
#
# Why this exists: the next plan took the copy for complete, and removed the absent member at once.
format: 1
name: repair-outlasts-a-hung-leader
about: A repair whose new member has no vote yet is taken up again.
seeds: [20818]
run: {warmup: 20s, until: 223s, ends: settled}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: on-events, scale: 400}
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
brokers: {bandwidth: 10MB/s, like: rabbitmq}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, for: 380s, crash: n2}
- {at: 70s, when: {copied: 33%}, for: 100s, broker-fault: {nodes: leader, how: hung}}
expect: {always: [everything-explained]}
