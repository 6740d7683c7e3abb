# A follower is lost during a rebalance, takes over its copy, and returns.
#
# Why this exists: the rebalance that follows may remove the follower, although a repair must not.
format: 1
name: rebalance-follows-a-cancelled-repair
about: A rebalance continues after the repair that interrupted it is cancelled.
seeds: [502222]
run: {until: 2933s, quiet: 2640s, ends: settled}
nodes: {count: 6, config: {recover_after: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n2 n3 n4
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
- {at: 5s, for: 71s, crash: n3}
expect: {always: [returned-replica-kept]}
