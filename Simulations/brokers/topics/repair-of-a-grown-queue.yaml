# An operator has given each queue a fourth member. Then one of their nodes dies.
#
# Why this exists: the broker still reports the first size, so the repair removed the dead member and added none.
format: 1
name: repair-of-a-grown-queue
about: A repair keeps the number of replicas.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 120s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, grow: orders}
  - {at: 40s, crash: n4}
expect:
  eventually:
    - {replicas: 2, at: n5, within: 40s, after: 60s}
  measure:
    resized: "== 0"
