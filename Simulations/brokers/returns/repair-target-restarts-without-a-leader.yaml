# A repair's target restarts, and the stream has no quorum meanwhile. Then the replica that was given up returns.
#
# Why this exists: without a leader, the half-made copy sees no lag. If it counts as complete, the repair is never cancelled.
format: 1
name: repair-target-restarts-without-a-leader
about: A returning follower keeps its replica, although the repair's target has restarted during an outage.
seeds: [31, 1, 2]
run: {until: 280s}
nodes: {count: 5, racks: 3, config: {recover_after: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/1 2000MB n2 n3 n4
brokers: {like: nats, keeps_dead: true, bandwidth: 10MB/s}
timeline:
  - {at: 5s, for: 85s, crash: n2}
  - {at: 81s, for: 6s, crash: n5}
expect:
  always: [returned-replica-kept]
  eventually:
    - {replicas: 0, at: n5, within: 30s, after: 90s}
