# Applications create groups, and delete them seconds later. No broker has a fault.
#
# Why this exists: a new group has no leader for a moment, and agents see it come and go at different times. Half of the
# answers of `health` were no.
format: 1
name: short-lived-groups
about: Groups that are being created or deleted are no fault.
seeds: {count: 10, first: 1}
run: {warmup: 55s, until: 100s}
nodes:
  count: 3
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
  - {name: t0, partitions: 1, replicas: 3, size: 1MB}
  - {name: t1, partitions: 1, replicas: 3, size: 1MB}
  - {name: t2, partitions: 1, replicas: 3, size: 1MB}
  - {name: t3, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: nats, report: 1s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60300ms, create: t0}
  - {at: 66300ms, delete: t0}
  - {at: 67s, create: t1}
  - {at: 73300ms, delete: t1}
  - {at: 74400ms, create: t2}
  - {at: 80300ms, delete: t2}
  - {at: 81s, create: t3}
  - {at: 87300ms, delete: t3}
expect:
  measure:
    unhealthy: "== 0"
