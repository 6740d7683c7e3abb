# A disk fails in a cluster in which every broker holds every partition. Later it is replaced.
#
# Why this exists: a list without the lost replica would lower the replication factor for good.
format: 1
name: failed-disk-without-a-spare
about: A lost replica without another place stays in its group.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 90s, broker-fault: {nodes: n2, how: disk-fails}}
expect:
  eventually:
    - {partitions: replicated, within: 20s, after: 150s}
  never:
    - {plan: made, by: all, from: 75s, to: 150s}
  measure:
    unlawful_steps: "== 0"
