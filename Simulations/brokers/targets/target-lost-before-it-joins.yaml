# A repair and a balancing move of the same queue become one move. A node that is to join later dies.
#
# Why this exists: the queue had all its replicas by then. Yet the next move counted as a repair, and took their capacity.
format: 1
name: target-lost-before-it-joins
about: The loss of a member that has not joined yet calls for no repair.
seeds: {count: 4, first: 1}
run: {until: 80s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 20s, balance: load, balance_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
brokers: {like: rabbitmq, disk: 100GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 37s, broker-fault: {nodes: n1, how: hung}}
  - {at: 48s, crash: n6}
expect:
  always: [recovery-after-delay]
