# While a repair copies, the dead broker returns and another one dies. So the reassignment is reverted and begun again.
# Then the second broker returns, too.
#
# Why this exists: the second repair seems to add only a replica that is complete, although it waits for a copy.
format: 1
name: replica-returns-after-a-revert
about: A repair that follows a reverted reassignment is cancelled when its replica is back.
seeds: {count: 3, first: 1}
run: {until: 300s}
nodes: {count: 4, config: {recover_after: 20s, stall_after: 40s, act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
brokers: {like: nats, keeps_dead: true, bandwidth: 10MB/s}
timeline:
  - {at: 43s, for: 93s, crash: n2}
  - {at: 128s, for: 89s, crash: n1}
expect:
  always: [returned-replica-kept]
  eventually:
    - {replicas: 0, at: n4, within: 20s, after: 217s}
