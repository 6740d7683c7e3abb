# The brokers take writes only while all three replicas are in sync. An operator asks a node whether it can stop.
#
# Why this exists: Muster counted a majority, said yes, and every write failed.
format: 1
name: all-replicas-needed
about: No node can stop unasked if its broker then refuses writes.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 3
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 3}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, stop-when-safe: {nodes: n1, down: 5s}}
expect:
  never:
    - {member: n1, is: left, from: 10s}
