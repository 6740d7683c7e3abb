# Two long copies of a drain could use the whole budget. Then a node of another partition dies.
#
# Why this exists: its repair can take over neither copy, and must not wait for them.
format: 1
name: repair-beside-two-long-drains
about: A part of the budget is kept for repairs.
run: {warmup: 10s, until: 80s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 10s, moves: 2}}
voters: [n7, n8, n9]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n7 n2 n9
  logs/0 20MB n4 n5 n6
brokers: {like: rabbitmq, bandwidth: 10MB/s}
timeline:
  - {at: 15s, direct: {drain: n2}}
  - {at: 20s, crash: n6}
expect:
  eventually:
    - {replicas: 0, at: n6, within: 40s, after: 30s}
