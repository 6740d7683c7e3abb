# One move replaces a lost replica and rebalances another. During the repair's copy the leader is lost, too.
#
# Why this exists: the copy counted as a rebalance's, and was cancelled at two thirds to make way for the second repair.
format: 1
name: repair-also-rebalances
about: A repair keeps its copy although its move also rebalances.
seeds: [5101920]
run: {warmup: 20s, until: 260s}
nodes: {count: 6, racks: 3, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {bandwidth: 10MB/s, like: kafka, needs: 2}
timeline:
  - {at: 2s, for: 31s, broker-crash: n6}
  - {at: 30s, for: 250s, broker-crash: n2}
  - {at: 70s, when: {copied: 43%}, for: 90s, crash: leader}
expect: {always: [progress-kept]}
