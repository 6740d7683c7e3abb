# An operator has given each queue a fourth member. A node dies during a drain.
#
# Why this exists: a plan that replaced a running move went back to three replicas.
format: 1
name: grown-queue-loses-a-node-amid-a-drain
about: A grown queue keeps its size when its move is planned again.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 180s}
nodes: {count: 6, config: {act: on-events, balance: load, recover_after: 15s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 200MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, grow: orders}
  - {at: 40s, crash: n3}
  - {at: 55s, direct: {drain: n4}}
expect:
  measure:
    resized: "== 0"
