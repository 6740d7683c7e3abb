# All voters are replaced in a healthy cluster, so the coordinator has to hand over.
#
# Why this exists: for a moment nobody coordinates, and `muster health` failed.
format: 1
name: voters-change-quietly
about: A change of voters is no fault.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 60s}
nodes: {count: 6, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, change-voters: [n4, n5, n6]}
expect:
  eventually:
    - {says: the voters are n4 n5 n6, within: 5s, after: 40s}
  measure:
    unhealthy: "== 0"
