# Two Kafka brokers are dead, and a command removes one of them. The other one also had partitions of its own.
#
# Why this exists: the command makes no repair of those partitions. If it plans them anyway, they use up its rate for ever.
format: 1
name: command-repairs-one-of-two-brokers
about: A command does not wait for repairs that it does not make.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 400s}
nodes: {count: 7, config: {copy_rate: 10MB/s}}
topics: |
  archive/0 2GB n1 n3 n4
  archive/1 2GB n4 n3 n5
  orders/0 50MB n1 n2 n3
  orders/1 50MB n4 n2 n5
  orders/2 50MB n6 n2 n7
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s}
timeline:
  - {at: 10s, broker-crash: [n2, n3]}
  - {at: 40s, command: {remove: n2}}
expect:
  always: [plan-is-kept]
  eventually:
    - {replicas: 0, at: n2, within: 45s, after: 40s}
