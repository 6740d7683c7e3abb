# The only server of a rack stalls. Its repair takes longer than the wait after a stall.
#
# Why this exists: if the wait ran during the repair, the replica would move back to that rack at once.
format: 1
name: stalled-node-waits-for-a-long-repair
about: The wait after a stall begins when the repair has ended.
seeds: {count: 2, first: 1}
run: {warmup: 10s, until: 200s}
nodes: {count: 5, racks: 3, config: {recover_after: 20s, stall_after: 20s, act: always}}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 20s, for: 170s, broker-fault: {nodes: n3, how: replica-stalls}}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 1s, after: 190s}
