# A member that stays is down when a rebalance's copy completes.
#
# Why this exists: a new plan would drop that member in place of the one that is to leave, and copy once more.
format: 1
name: member-restarts-as-a-rebalance-ends
about: A rebalance waits for a member that restarts.
seeds: [6103382]
run: {warmup: 30s, until: 120s}
nodes: {count: 6, racks: 3}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
brokers: {like: rabbitmq, bandwidth: 10MB/s, queueing: 8s, head_of_line: true}
timeline:
- {at: 49s, for: 23s, broker-crash: n2}
expect:
  always: [returned-replica-kept]
  eventually:
    - {replicas: 1, at: n3, within: 20s, after: 72s}
