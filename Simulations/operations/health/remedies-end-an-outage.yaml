# Plans are paused, and then two of three voters are lost. The operator runs only what status recommends.
#
# Why this exists: each step needs another command, and status named only some of them.
format: 1
name: remedies-end-an-outage
about: The recommended commands lead from a lost quorum to a healthy cluster.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 6}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 5s, create: orders}
  - {at: 25s, direct: pause}
  - {at: 30s, crash: [n1, n2]}
  - {at: 50s, follow-remedies: {}}
expect:
  eventually:
    - {says: it is healthy, at: [n3, n6], within: 140s, after: 50s}
