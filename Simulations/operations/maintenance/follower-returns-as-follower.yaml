# One broker leads every group. Another one restarts, whose agent does not coordinate.
#
# Why this exists: a rolling restart would otherwise even out leaders that were placed on purpose, without an approval.
format: 1
name: follower-returns-as-follower
about: With on-events, a node gets no more leaders after a restart than it had.
seeds: {count: 3, first: 1}
voters: [n1, n3, n4]
run: {warmup: 30s, until: 160s}
nodes: {count: 4, config: {act: on-events}}
topics: [{name: orders, partitions: 12, replicas: 3, size: 1MB}]
brokers: {like: kafka}
timeline:
  - {at: 60s, for: 40s, crash: n2}
expect:
  eventually:
    - {leads: "== 0", at: n2, within: 2s, after: 50s}
    - {leads: "== 0", at: n2, within: 5s, after: 150s}
  measure: {leader_changes: "== 0"}
