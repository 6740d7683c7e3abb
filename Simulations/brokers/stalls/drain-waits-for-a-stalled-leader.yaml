# An operator drains a follower while its leader serves no follower.
#
# Why this exists: the copy could not advance, and its healthy receiver would be blamed for that.
format: 1
name: drain-waits-for-a-stalled-leader
about: No copy starts from a leader that serves no follower.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 300s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 100MB n2 n1 n4
  logs/0 1MB n2 n1 n3
brokers: {like: kafka, bandwidth: 10MB/s, idle: logs}
timeline:
  - {at: 30s, for: 180s, broker-fault: {nodes: n2, how: serves-no-follower}}
  - {at: 90s, direct: {drain: n3}}
expect:
  eventually:
    - {reports: leader-stalled, about: n2, within: 20s, after: 90s}
    - {replicas: 1, at: n4, within: 2s, after: 200s}
    - {replicas: 0, at: n3, within: 40s, after: 210s}
  measure: {failed_moves: "== 0", blamed: "== 0"}
