# A stream has two replicas, so it needs both. An operator asks one of their nodes whether it can stop.
#
# Why this exists: the answer was yes, and the stream refused writes.
format: 1
name: stop-of-a-pair
about: No node can stop unasked if a group of two then refuses writes.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, stop-when-safe: {nodes: n2, down: 5s}}
expect:
  never:
    - {member: n2, is: left}
