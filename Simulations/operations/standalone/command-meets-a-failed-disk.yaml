# A disk of one Kafka broker has failed. An operator tries a rebalance, and a drain of another broker.
#
# Why this exists: both would wait for a repair that no command makes.
format: 1
name: command-meets-a-failed-disk
about: A command refuses moves that would wait for a failed disk, and names a drain that works.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 900s}
nodes: {count: 5}
topics: |
  orders/0 20MB n1 n2 n3
  orders/1 20MB n1 n2 n3
  orders/2 20MB n3 n2 n1
  orders/3 20MB n3 n2 n1
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s}
# A later line would excuse a command that still waits. So each has the time to give up.
timeline:
  - {at: 10s, broker-fault: {nodes: n2, how: disk-fails}}
  - {at: 40s, command: rebalance}
  - {at: 400s, command: {drain: n3}}
  - {at: 800s, command: {drain: n2}}
expect:
  always: [plan-is-kept, remedies-work]
  eventually:
    - {replicas: 0, at: n2, within: 30s, after: 800s}
  measure: {objections: "== 2"}
