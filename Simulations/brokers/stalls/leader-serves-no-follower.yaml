# A leader's replication port is closed. It still serves clients, and the followers of its idle partition stay in sync.
#
# Why this exists: its followers are healthy, and a new replica could not fetch either.
format: 1
name: leader-serves-no-follower
about: Status names a leader that serves no follower, and nothing is rebuilt from it.
seeds: [1, 2, 903455575]
run: {warmup: 20s, until: 260s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n2 n1 n3
  orders/1 100MB n2 n3 n4
  logs/0 1MB n2 n4 n5
brokers: {like: kafka, bandwidth: 10MB/s, idle: logs}
timeline:
  - {at: 30s, for: 180s, broker-fault: {nodes: n2, how: serves-no-follower}}
expect:
  always: [blame-is-true]
  never:
    - {plan: copies, by: all}
  eventually:
    - {reports: leader-stalled, about: n2, within: 45s, after: 30s}
    - {says: it is healthy, within: 20s, after: 210s}
