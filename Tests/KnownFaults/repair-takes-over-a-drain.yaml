format: 1
name: repair-takes-over-a-drain
about: A follower returns while its repair uses the copy of a drain, and should keep its replica.
run: {until: 1826s, quiet: 1440s, ends: settled}
nodes: {count: 5, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
brokers: {like: nats, bandwidth: 10MB/s, idle: logs}
timeline:
- {at: 5s, direct: {drain: n1}}
- {at: 102s, for: 28s, crash: n2}
- {at: 376s, direct: {uncordon: n1}}
expect: {always: [returned-replica-kept]}
