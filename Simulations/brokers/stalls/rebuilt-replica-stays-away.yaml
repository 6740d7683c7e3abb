# A broker's fetcher for one leader dies, and the stalled replica is rebuilt on another node.
#
# Why this exists: the first node now has the fewest replicas, so a rebalance would give it the same partition again.
format: 1
name: rebuilt-replica-stays-away
about: A replica that has stalled is not moved back to the same node at once.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 4, config: {act: always, balance: counts, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 50MB n1 n2 n3
  logs/0 50MB n4 within=n4
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 30s, broker-fault: {nodes: n2, how: fetcher-dies}}
expect:
  eventually:
    - {partitions: replicated, within: 20s, after: 80s}
  measure: {failed_moves: "== 0"}
