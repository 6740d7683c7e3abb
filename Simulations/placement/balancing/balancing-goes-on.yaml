# Forty partitions begin on two of five brokers. Soon after the balancing has begun, a node is cordoned.
#
# Why this exists: the next plan dropped the waiting moves, and balancing began again only after `balance_after`.
format: 1
name: balancing-goes-on
about: Balancing by load goes on after another plan was needed.
seeds: {count: 3, first: 1}
voters: [n1, n2, n3]
run: {until: 580s}
nodes: {count: 5, config: {balance: load, balance_after: 5m}}
topics:
  - {name: orders, partitions: 40, replicas: 2, size: 200MB}
brokers: {like: kafka}
timeline:
  - {at: 200s, when: {copied: 10%}, direct: {cordon: n1}}
expect:
  eventually:
    - {replicas: "<= 12", at: n2, within: 10s, after: 560s}
