# Two brokers crash, and their agents restart. No other broker shares their partitions, so none can say that they are down.
#
# Why this exists: the reports from before the restart showed these replicas in sync.
format: 1
name: agents-return-without-brokers
about: A report from an agent's earlier run does not count.
seeds: {count: 10, first: 1}
run: {warmup: 15s, until: 45s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 1, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, broker-crash: [n2, n3]}
  - {at: 21s, for: 1s, agent-crash: [n2, n3]}
expect:
  eventually:
    - {reports: under-replicated, at: n1, within: 10s, after: 30s}
