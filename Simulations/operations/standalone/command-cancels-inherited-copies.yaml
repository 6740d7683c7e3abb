# A drain without agents is killed. The operator runs it again, and presses Ctrl-C twice.
#
# Why this exists: the second run has no goal for the copies of the first one, and still has to cancel them.
format: 1
name: command-cancels-inherited-copies
about: A command cancels the copies that it has taken over from a killed one.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 60s}
nodes: {count: 4}
topics: |
  orders/0 4GB n1 n2 n3
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 10s, command: {drain: n2}}
  - {at: 15s, command: kill}
  - {at: 20s, command: {drain: n2}}
  - {at: 25s, command: interrupt}
  - {at: 30s, command: interrupt}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n4, within: 10s, after: 30s}
  measure: {objections: "== 1"}
