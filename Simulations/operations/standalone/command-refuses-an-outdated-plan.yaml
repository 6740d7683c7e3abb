# The plan of a drain is saved. Before it is applied, the topic gets another replication factor.
#
# Why this exists: the saved lists would silently delete the new replicas.
format: 1
name: command-refuses-an-outdated-plan
about: A saved plan is refused once its partitions have changed.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 120s}
nodes: {count: 5}
topics: |
  orders/0 40MB n1 n2
  orders/1 40MB n2 n3
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 10s, command: {save: {drain: n2}}}
  - {at: 15s, command: {topic: orders, replicas: 3}}
  - {at: 60s, command: apply}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 2, at: n2, within: 5s, after: 100s}
  measure: {objections: "== 1"}
