# One follower of a partition stalls, and the other dies. Their leader has no other partition.
#
# Why this exists: one stalled follower is no evidence against the leader, and to blame it would block the repair for
# ever.
format: 1
name: one-follower-stalls-and-one-dies
about: A single stalled follower does not keep its leader from being copied.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 30s, broker-fault: {nodes: n2, how: replica-stalls}}
  - {at: 31s, append: {topic: orders, bytes: 20MB}}
  - {at: 35s, crash: n3}
expect:
  eventually:
    - {replicas: 1, at: n4, within: 100s, after: 50s}
