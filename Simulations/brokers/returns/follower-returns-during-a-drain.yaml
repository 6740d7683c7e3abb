# A follower is lost and returns while a drain copies its stream. Then the drain is taken back.
#
# Why this exists: the copy must not go on for a follower that is back in sync.
format: 1
name: follower-returns-during-a-drain
about: A follower that returns during a drain keeps its replica.
seeds: [502838]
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
