# A partition loses a second replica during its repair, while a drain copies another one for a quarter of an hour.
#
# Why this exists: the second repair is planned as soon as the first has ended, not when the whole plan has.
format: 1
name: second-repair-beside-a-long-drain
about: A second repair does not wait for the other moves of its plan.
run: {warmup: 10s, until: 200s}
nodes: {count: 12, racks: 3, config: {act: on-events, recover_after: 10s}}
voters: [n7, n8, n9]
topics: |
  orders/0 9000MB n1 n2 n3
  logs/0 400MB n4 n5 n6
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 12s, direct: {drain: n2}}
  - {at: 15s, crash: n5}
  - {at: 40s, crash: n6}
expect:
  eventually:
    - {replicas: 0, at: n6, within: 140s, after: 50s}
