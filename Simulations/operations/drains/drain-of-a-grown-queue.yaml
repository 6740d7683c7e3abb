# An operator has given a queue a fourth member. Then one of its nodes is drained.
#
# Why this exists: the broker still tells the first size, so the drain dropped the member and added none.
format: 1
name: drain-of-a-grown-queue
about: A drain keeps the number of replicas.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 100s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, grow: orders}
  - {at: 40s, direct: {drain: n2}}
expect:
  eventually:
    - {replicas: 0, at: n2, within: 40s, after: 40s}
  measure:
    resized: "== 0"
