# During a drain without agents, the drained broker dies.
#
# Why this exists: its replicas would wait for a recovery delay that no command has.
format: 1
name: command-loses-brokers
about: A command rebuilds the replicas of a broker that dies during its drain.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 300s}
nodes: {count: 5, config: {maximum_moves: 2}}
topics: |
  orders/0 400MB n1 n2 n3
  orders/1 400MB n2 n3 n4
  orders/2 400MB n3 n4 n1
  orders/3 400MB n4 n1 n2
  logs/0 1MB n2 n1 n3
  logs/1 1MB n3 n2 n4
brokers: {like: kafka, agentless: all, bandwidth: 50MB/s}
timeline:
  - {at: 10s, command: {drain: n2}}
  - {at: 13s, broker-crash: n2}
expect:
  eventually:
    - {replicas: 0, at: n2, within: 150s, after: 13s}
  measure: {objections: "== 0"}
