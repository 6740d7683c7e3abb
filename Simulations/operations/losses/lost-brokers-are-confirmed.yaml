# Two brokers are lost while their agents run, which counts as a mass failure. The operator follows the remedy.
#
# Why this exists: status recommended 'plan confirm', and the command answered that no broker was missing.
format: 1
name: lost-brokers-are-confirmed
about: The loss of brokers can be confirmed while their agents run.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 6, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 5s, create: orders}
  - {at: 30s, broker-crash: [n4, n5]}
  - {at: 70s, follow-remedies: {}}
expect:
  eventually:
    - {partitions: replicated, within: 80s, after: 70s}
  measure:
    remedies: "== 1"
