# A long copy pauses for a moment. Then all polls of the receiver time out for several times `stall_after`.
#
# Why this exists: its last position stays the same meanwhile, which proves nothing.
format: 1
name: copy-outlasts-its-receivers-polls
about: The time in which nothing is known of a copy does not count against it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 300s}
nodes: {count: 4, config: {act: on-events, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1500MB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s, snapshots: true}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 40s, for: 5s, broker-fault: {nodes: n4, how: replica-stalls}}
  - {at: 44s, for: 90s, adapter-slow: {nodes: n4, polls: 60s}}
expect:
  always: [progress-kept]
  eventually:
    - {replicas: 0, at: n3, within: 200s, after: 30s}
  measure: {failed_moves: "== 0"}
