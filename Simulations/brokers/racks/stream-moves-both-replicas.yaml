# Balancing replaces both replicas of a stream. The server replaces one member at a time.
#
# Why this exists: the planned leader was added first, although it shared a rack with the member that stayed for the moment.
format: 1
name: stream-moves-both-replicas
about: A stream stays in two racks between the two moves that replace its replicas.
seeds: {count: 10, first: 1}
run: {until: 60s}
nodes:
  count: 4
  racks: 3
  config: {recover_after: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 2, size: 400MB}
  - {name: logs, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: nats, cancels: false}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline: []
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {partitions: replicated, within: 30s, after: 30s}
