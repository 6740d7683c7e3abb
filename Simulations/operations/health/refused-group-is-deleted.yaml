# Groups of two lose their majority, and an application deletes them as their broker returns.
#
# Why this exists: the refusal of a deleted group stayed until the next plan, and `health` failed meanwhile.
format: 1
name: refused-group-is-deleted
about: A deleted group is not refused any more.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 140s}
nodes: {count: 4, config: {act: on-events, stabilize: 10s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
  - {name: pairs, partitions: 8, replicas: 2, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, for: 30s, broker-crash: n2}
  - {at: 80100ms, delete: pairs}
expect:
  eventually:
    - {reports: group-without-majority, at: n1, within: 25s, after: 50s}
    - {says: "it is healthy", at: n1, within: 3s, after: 84s}
