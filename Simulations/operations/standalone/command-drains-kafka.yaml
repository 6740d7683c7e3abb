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
  orders/0 4MB n1 n2 n3
  orders/1 400MB n1 n2 n4
  orders/2 400MB n3 n2 n4
  logs/0 1MB n1 n3 n4
  logs/1 1MB n1 n3 n4
  logs/2 1MB n3 n1 n4
brokers: {like: kafka, agentless: all, bandwidth: 50MB/s}
timeline:
  - {at: 10s, command: {drain: n2}}
  - {at: 10500ms, command: kill}
  - {at: 60s, command: {drain: n2}}
expect:
  always: [green-is-true, no-harm]
  eventually:
    - {replicas: 0, at: n2, within: 120s, after: 60s}
  measure: {objections: "== 0"}
