format: 1
name: unwatched-copy-counts-as-complete
about: The agents of all live replicas crash during a repair. Then the lost follower returns, and should keep its replica.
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
