# A node is cut off just after it has joined, before it has heard of any partition. Later it returns.
#
# Why this exists: it saw no partition that lacked a replica, and reported healthy.
format: 1
name: joiner-returns-without-partitions
about: A node that knows no partitions yet is not healthy after its return.
seeds: {count: 6, first: 1}
run: {warmup: 30s, until: 140s}
nodes: {count: 4, config: {act: never}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n3
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, broker-fault: {nodes: n2, how: replica-stops}}
  - {at: 40s, join: 1}
  - {at: 40020ms, for: 70s, split: [[n5]]}
  - {at: 110s, for: 10s, loss: 30%}
expect:
  always: [green-is-true]
