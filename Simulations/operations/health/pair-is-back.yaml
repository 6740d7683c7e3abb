# A broker stops for a while, and its groups of two lose their majority.
#
# Why this exists: the plan's refusals stayed until all had settled. So `health` failed beside whole groups, and
# `plan wait` called the cluster infeasible.
format: 1
name: pair-is-back
about: A group that is whole again is not refused any more.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 140s}
nodes: {count: 4, config: {act: on-events, stabilize: 10s}}
voters: [n1, n2, n3]
topics:
  - {name: pairs, partitions: 8, replicas: 2, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, for: 30s, broker-crash: n2}
expect:
  eventually:
    - {reports: group-without-majority, at: n1, within: 25s, after: 50s}
    - {says: "it is healthy", at: n1, within: 7s, after: 80s}
