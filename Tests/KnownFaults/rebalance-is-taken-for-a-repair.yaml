format: 1
name: rebalance-is-taken-for-a-repair
about: A follower crashes during a rebalance, whose source was always in sync and may be removed.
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
