# An operator saves the plan of a drain, applies it, and rolls it back. Then the same with a higher replication factor.
#
# Why this exists: the coordinator orders the followers as it likes, but a saved plan and its rollback have whole lists.
format: 1
name: command-applies-a-saved-plan
about: A saved plan is applied and rolled back exactly.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 400s}
nodes: {count: 5}
topics: |
  orders/0 4MB n1 n2 n3
  orders/1 400MB n2 n1 n4
  orders/2 400MB n3 n4 n2
  orders/3 1MB n4 n2 n1
  orders/4 1MB n4 n1 n2
  logs/0 100MB n1 n3
  logs/1 1MB n4 n1
brokers: {like: kafka, agentless: all, bandwidth: 50MB/s}
timeline:
  - {at: 10s, command: {save: {drain: n2}}}
  - {at: 20s, command: apply}
  - {at: 100s, command: rollback}
  - {at: 200s, command: {save: {topic: logs, replicas: 4}}}
  - {at: 210s, command: apply}
  - {at: 280s, command: rollback}
expect:
  always: [green-is-true, no-harm]
  eventually:
    - {replicas: 0, at: n2, within: 60s, after: 20s}
    - {replicas: 5, at: n2, within: 60s, after: 100s}
    - {replicas: 0, at: n5, within: 60s, after: 280s}
  measure: {objections: "== 0"}
