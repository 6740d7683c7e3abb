# A broker joins, and gets a partition before its agent has reported.
#
# Why this exists: only an empty broker counted as new, so this one was never filled.
format: 1
name: joiner-has-a-partition
about: A new broker is filled even if it already has a partition.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 100s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 11, replicas: 3, size: 1MB}
  - {name: early, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, join: 1}
  - {at: 40001ms, for: 10s, agent-crash: n4}
  - {at: 41s, reassign: early}
expect:
  eventually:
    - {replicas: 9, at: n4, within: 40s, after: 45s}
