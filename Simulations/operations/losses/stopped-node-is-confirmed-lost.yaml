# A queue wants more members than there are nodes. One node is stopped and replaced, and an operator confirms its loss.
#
# Why this exists: status still counted that node, and showed an under-replicated queue without a cause.
format: 1
name: stopped-node-is-confirmed-lost
about: Status and the planner agree that a stopped node is gone once its loss is confirmed.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 3, config: {act: on-events, recover_after: 10s}}
voters: [n1]
# The confirmation lasts as long as a partition names the node, as scratch does.
topics: |
  orders/0 1MB n1 n2 n3 wants=4
  scratch/0 1MB n3
brokers: {like: rabbitmq}
timeline:
  - {at: 21s, agent-stop: n3}
  - {at: 23s, broker-crash: n3}
  - {at: 45s, direct: confirm}
  - {at: 50s, join: 1}
expect:
  always: [everything-explained]
  eventually:
    - {reports: under-replicated, about: 1, at: n1, within: 5s, after: 80s}
