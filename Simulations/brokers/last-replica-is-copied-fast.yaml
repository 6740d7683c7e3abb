# A broker dies, and its partitions have one replica left. The links carry 10 MB/s, of which other copies get little
# more than half.
#
# Why this exists: gentleness towards producers is no reason to stay one failure from loss for twice as long.
format: 1
name: last-replica-is-copied-fast
about: A group that cannot bear another failure is repaired with the whole link.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 300s}
nodes:
  count: 3
  config: {act: on-events, recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 1GB}
brokers: {like: kafka, bandwidth: 10MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, crash: n2}
expect:
  eventually:
    - {partitions: replicated, within: 110s, after: 140s}
