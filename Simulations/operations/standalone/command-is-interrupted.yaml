# An operator presses Ctrl-C during a drain without agents, and twice during the next one.
#
# Why this exists: a command that starts copies after an interrupt would never exit.
format: 1
name: command-is-interrupted
about: After an interrupt, a command starts no copy.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 300s}
nodes: {count: 6}
topics: |
  orders/0 400MB n1 n2 n3
  orders/1 100MB n2 n3 n4
  orders/2 400MB n3 n4 n1
  orders/3 400MB n4 n1 n2
  orders/4 400MB n3 n2 n4
  orders/5 400MB n3 n2 n1
  logs/0 1MB n2 n1 n3
  logs/1 1MB n3 n2 n4
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 10s, command: {drain: n2}}
  - {at: 15s, command: interrupt}
  - {at: 90s, command: {drain: n2}}
  - {at: 95s, command: interrupt}
  - {at: 96s, command: interrupt}
expect:
  always: [no-harm]
  eventually:
    - {partitions: replicated, within: 10s, after: 96s}
    - {replicas: ">= 1", at: n2, within: 10s, after: 280s}
  measure: {objections: "== 2"}
