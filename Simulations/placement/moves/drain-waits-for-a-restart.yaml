# A node is drained just after the only other broker of its rack has crashed. That broker is back a moment later.
#
# Why this exists: the drain put the replicas into occupied racks, where they stayed.
format: 1
name: drain-waits-for-a-restart
about: A drain waits for a broker that restarts, rather than leave its rack empty.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 6, racks: 3, config: {act: on-events}}
voters: [n1, n2, n4]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n4 n5 n3
  logs/0 10MB n1 n5 n6
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n6}
  - {at: 32s, direct: {drain: n3}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {replicas: 0, at: n3, within: 60s, after: 45s}
    - {replicas: 3, at: n6, within: 60s, after: 45s}
