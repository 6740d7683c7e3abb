# An agent dies beside a healthy broker. The cluster is so large that agents survey all partitions only twice a minute.
#
# Why this exists: the evidence that the broker runs must not expire between two surveys.
format: 1
name: agent-away-in-a-large-cluster
about: Nothing moves from a healthy broker without an agent, also in a large cluster.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 4, config: {act: on-events, recover_after: 10s, report_patience: 8s, scale: 4000}}
voters: [n1]
topics: |
  orders/0 1MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 21s, agent-crash: n3}
expect:
  never:
    - {plan: copies, by: all}
