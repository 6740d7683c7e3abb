# Two members of a queue are drained, and only one node is free. The drain for which the copy began is taken back.
#
# Why this exists: no node was left for the other member at the start, but now the copy is.
format: 1
name: copy-passes-to-the-other-drain
about: A copy goes on for a drained member that had no replacement.
seeds: [10442103]
run: {warmup: 30s, until: 243s, ends: settled}
nodes: {count: 4, config: {recover_after: 20s, stall_after: 20s, act: on-events, scale: 4000}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n2 n3 n4
  orders/2 2000MB n3 n4 n1
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n1
  logs/3 1MB n4 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, idle: logs}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 53s, direct: {drain: n3}}
- {at: 93s, direct: {drain: n1}}
- {at: 233s, direct: {uncordon: n3}}
expect: {always: [progress-kept]}
