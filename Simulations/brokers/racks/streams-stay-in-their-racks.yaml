# NATS has put all streams on the first three of nine servers. Balancing replaces two or three members of each, one at a
# time.
#
# Why this exists: the adapter was told to replace the first member that had to go. Between two moves a stream then had two
# replicas in one rack.
format: 1
name: streams-stay-in-their-racks
about: A stream keeps its replicas in distinct racks between two moves.
seeds: {count: 10, first: 1}
run: {until: 90s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 9, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  always: [replicas-in-distinct-racks]
  measure:
    moves: ">= 18"
