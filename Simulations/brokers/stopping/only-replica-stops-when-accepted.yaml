# Two nodes each hold the only replica of a partition. Both are asked to stop, and the operator accepts the outage for one.
#
# Why this exists: the answer was yes without a flag, with a remark that no script reads.
format: 1
name: only-replica-stops-when-accepted
about: A stop that makes a partition unavailable needs --accept-stalls.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 100s}
nodes: {count: 5, config: {recover_after: 10m}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n4
  orders/1 1MB n5
brokers: {like: kafka}
timeline:
  - {at: 45s, stop-when-safe: {nodes: n4}}
  - {at: 65s, stop-when-safe: {nodes: n5, accept_stalls: true}}
expect:
  always: [stops-unnoticed]
  eventually:
    - {member: n5, is: left, at: n1, within: 20s, after: 65s}
