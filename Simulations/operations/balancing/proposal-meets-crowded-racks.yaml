# A proposal stands while an operator reassigns another partition, so that two of its replicas share a rack.
#
# Why this exists: that changes no figure by much, but an operator who approves expects the racks to be right afterwards.
format: 1
name: proposal-meets-crowded-racks
about: A proposal is made again when other partitions have come to share a rack.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 200s}
nodes: {count: 6, racks: 3, config: {act: on-events, stabilize: 2s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1GB n1 n2 n4
  orders/1 1GB n2 n3 n1
  orders/2 1GB n3 n1 n5
  orders/3 1GB n4 n5 n6
  orders/4 1GB n5 n6 n1
  orders/5 1GB n6 n2 n4
  logs/0 1MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 60s, reassign: logs}
expect:
  eventually:
    - {says: it proposes 1 copies, within: 10s, after: 45s}
    - {says: it proposes 2 copies, within: 60s, after: 70s}
