# An agent cannot ask its broker for two minutes, for example because a password has changed. The broker is healthy.
#
# Why this exists: a failed look counts at once. But other brokers still reach this one, and a failure of Muster must
# neither move its leaders nor its replicas.
format: 1
name: adapter-fails
about: Nothing moves off a healthy broker because its adapter fails.
seeds: {count: 3, first: 1}
run: {warmup: 60s, until: 200s}
nodes:
  count: 4
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, for: 120s, broker-fault: {nodes: n4, how: adapter-fails}}
expect:
  always: [recovery-after-delay, no-harm]
  measure:
    changes: "== 0"
    unhealthy: "> 0"
