# A broker restarts while replicas are being copied. After each look every agent is asked whether the others can stop.
#
# Why this exists: the broker's own agent had not looked yet, so the broker counted as gone, and as free to stop. The groups
# needed it.
format: 1
name: stop-just-after-a-return
about: A broker that is back counts for its groups before its own agent has noticed it.
seeds: {count: 10, first: 1}
run: {until: 42s}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 2, size: 10MB}
  - {name: logs, partitions: 6, replicas: 3, size: 400MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 23594ms, for: 8503ms, broker-crash: n2}
expect:
  always: [stops-unnoticed]
