# A rebalance without agents copies so fast that followers fall behind.
#
# Why this exists: agents lower the throttle then. A command may be killed, and a copy under a low throttle might never end.
format: 1
name: command-keeps-its-throttle
about: A command never lowers a throttle below its first rate.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 900s}
nodes: {count: 4}
topics: |
  orders/0 2GB n1 n2 n3
  orders/1 2GB n1 n2 n3
  orders/2 2GB n1 n2 n3
  orders/3 2GB n1 n2 n3
brokers: {like: kafka, agentless: all, spare: 10MB/s}
timeline:
  - {at: 10s, command: rebalance}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 3, at: n4, within: 800s, after: 10s}
  measure: {objections: "== 0"}
