# While the coordinator has no quorum, a leader crashes and its successor enters maintenance. The coordinator then records
# both failbacks at the same moment, for the same partitions.
#
# Why this exists: if both nodes get these leaderships back, they take them from each other forever.
format: 1
name: two-failbacks-at-once
about: A leadership that two nodes have lost returns to only one of them.
seeds: [2, 3]
run: {warmup: 30s, until: 120s}
nodes: {count: 6, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n4 n5 n6
  orders/1 1MB n4 n6 n5
brokers: {like: nats}
timeline:
  - {at: 35s, for: 20s, agent-crash: [n2, n3]}
  - {at: 48s, for: 20s, broker-crash: n4}
  - {at: 53s, direct: {maintenance: n5, lasts: 15s}}
# Each partition has at most four leader changes: the election, the maintenance, the failback and one rebalance.
expect: {measure: {leader_changes: <= 8}}
