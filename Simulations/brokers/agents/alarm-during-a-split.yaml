# A broker raises its disk alarm while another node is cut off.
#
# Why this exists: on slow links, that node sees all members alive again before it hears of the alarm.
format: 1
name: alarm-during-a-split
about: A node that returns from a split is not healthy before it has heard what it missed.
seeds: {count: 20, first: 1}
run: {until: 127s}
nodes:
  count: 4
  config: {recover_after: 10m}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 50ms, max: 150ms}}}
timeline:
  - {at: 60s, for: 50s, split: [[n4]]}
  - {at: 85s, broker-fault: {nodes: n2, how: alarm}}
expect:
  always: [green-is-true]
