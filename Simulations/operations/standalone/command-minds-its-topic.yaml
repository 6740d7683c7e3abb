# Another tool reassigns a topic to a broker that dies. Then a command raises the replication factor of another topic.
#
# Why this exists: agents would cancel the stuck reassignment, but a command must change only what it was asked to.
format: 1
name: command-minds-its-topic
about: A command leaves other tools' reassignments alone.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 300s}
nodes: {count: 5}
topics: |
  orders/0 2GB n1 n2
  orders/1 2GB n2 n3
  logs/0 2GB n1 n2 n3
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 8s, reassign: logs}
  - {at: 9s, broker-crash: n4}
  - {at: 30s, command: {topic: orders, replicas: 3}}
expect:
  always: [no-harm]
  measure: {objections: "== 0", resized: "== 3"}
