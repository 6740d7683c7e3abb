# A broker dies, and its partitions have one replica left. The links carry 100 MB/s, but followers fall behind while
# copies take more than 40 MB/s.
#
# Why this exists: gentleness towards producers is no reason to stay one failure from loss for twice as long.
format: 1
name: last-replica-is-copied-fast
about: A group that cannot bear another failure is repaired with the whole link.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 300s}
nodes:
  count: 4
  config: {act: on-events, recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 6GB}
  - {name: logs, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: kafka, spare: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, crash: n2}
expect:
  eventually:
    - {partitions: replicated, within: 110s, after: 140s}
