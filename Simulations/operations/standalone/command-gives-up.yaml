# During a drain without agents, the only broker that can take the replicas dies.
#
# Why this exists: no operator watches a command in a script, so it has to exit and name the cause.
format: 1
name: command-gives-up
about: A command cancels its copies to a dead broker, and exits.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 700s}
nodes: {count: 4, config: {stall_after: 60s}}
topics: |
  orders/0 2GB n1 n2 n3
  orders/1 2GB n2 n3 n1
brokers: {like: kafka, agentless: all, bandwidth: 20MB/s}
timeline:
  - {at: 10s, command: {drain: n2}}
  - {at: 20s, broker-crash: n4}
expect:
  always: [it-ends]
  eventually:
    - {partitions: replicated, within: 120s, after: 20s}
  measure: {objections: "== 1"}
