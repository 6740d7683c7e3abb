# A node is lost while placement.act is never.
#
# Why this exists: status recommended 'plan confirm', which that setting refuses.
format: 1
name: no-remedy-that-is-refused
about: Status recommends no command that would be refused.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 4, config: {act: never}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 5s, create: orders}
  - {at: 30s, crash: n4}
  - {at: 50s, follow-remedies: {}}
expect:
  eventually:
    - {says: set placement.act to on-events, at: n1, within: 30s, after: 30s}
