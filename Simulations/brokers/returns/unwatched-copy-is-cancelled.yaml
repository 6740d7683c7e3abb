# The agents of the receiver and of all live replicas crash during a repair. Then the lost follower returns.
#
# Why this exists: a replica that no agent reports on is presumed to be in sync, which does not make its copy complete.
format: 1
name: unwatched-copy-is-cancelled
about: A repair is cancelled although no agent has watched it for a moment.
seeds: [1]
run: {until: 280s}
nodes: {count: 5, racks: 3, config: {recover_after: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/1 2000MB n2 n3 n4
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 5s, for: 95s, crash: n2}
  - {at: 70s, agent-crash: n5}
  - {at: 85s, for: 12s, agent-crash: [n3, n4]}
expect:
  always: [green-is-true, stops-unnoticed, nothing-lost]
  eventually:
    - {replicas: 0, at: n5, within: 40s, after: 100s}
