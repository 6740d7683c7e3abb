# A rebalance replaces two replicas of orders/2. The third one, on n1 in rack r1, stops during the first copy.
#
# Why this exists: unless the move is planned again, NATS replaces that replica with the move's second target, which is in rack r2.
format: 1
name: replica-stops-between-two-steps
about: A replica that is lost between two steps of a move is rebuilt in its own rack.
seeds: [1]
run: {until: 40s}
nodes: {count: 9, racks: 3, config: {act: always, balance: counts, recover_after: 15s, stall_after: 60s}}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n1 n2 n3
  orders/2 100MB n2 n1 n3
  orders/3 100MB n1 n3 n2
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 6s, broker-fault: {nodes: n1, how: replica-stops}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {replicas: ">= 1", at: n4, within: 18s, after: 20s}       # the new replica of orders/2
