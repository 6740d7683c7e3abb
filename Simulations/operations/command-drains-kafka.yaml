# A command drains a broker of a Kafka that has no agents, and is killed once. The same command then finishes the drain.
#
# Why this exists: a killed run leaves finished moves whose preferred leaders nobody elects, and the next run has no record of them.
format: 1
name: command-drains-kafka
about: A drain without agents continues after a kill.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 200s}
nodes: {count: 5}
topics: |
  orders/0 400MB n1 n2 n3
  orders/1 400MB n2 n3 n4
  orders/2 400MB n3 n4 n1
  orders/3 400MB n4 n1 n2
  logs/0 1MB n2 n1 n3
  logs/1 1MB n3 n2 n4
brokers: {like: kafka, agentless: all, bandwidth: 50MB/s}
timeline:
  - {at: 10s, command: {replace: n2, by: n5}}
  - {at: 12s, command: kill}
  - {at: 60s, command: {replace: n2, by: n5}}
expect:
  always: [green-is-true, no-harm]
  eventually:
    - {replicas: 0, at: n2, within: 120s, after: 60s}
  measure: {objections: "== 0"}
