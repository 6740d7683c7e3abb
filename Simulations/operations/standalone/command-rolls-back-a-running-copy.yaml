# A saved drain is killed during a long copy, and the operator rolls it back.
#
# Why this exists: to wait for the copy, and then to copy the partition back, would take minutes instead of seconds.
format: 1
name: command-rolls-back-a-running-copy
about: A rollback cancels the copies of its plan.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 80s}
nodes: {count: 4}
topics: |
  orders/0 4GB n1 n2 n3
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 10s, command: {save: {drain: n2}}}
  - {at: 11s, command: apply}
  - {at: 20s, command: kill}
  - {at: 30s, command: rollback}
expect:
  always: [green-is-true, no-harm]
  eventually:
    - {replicas: 1, at: n4, within: 8s, after: 11s}
    - {replicas: 0, at: n4, within: 10s, after: 30s}
  measure: {objections: "== 0"}
