# A node goes into maintenance and gives up a leadership, while another follower of that partition is far behind.
#
# Why this exists: the move is done once the leader has changed, and must not show as one without progress.
format: 1
name: leader-move-beside-a-lagging-follower
about: A leadership transfer ends without waiting for a follower that lags.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 3, config: {act: on-events, recover_after: 10m, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 30s, broker-fault: {nodes: n2, how: replica-stalls}}
  - {at: 31s, append: {topic: orders, bytes: 20MB}}
  - {at: 50s, direct: {maintenance: n1, lasts: 10m}}
expect:
  eventually:
    - {leads: 1, at: n3, within: 15s, after: 50s}
  measure: {failed_moves: "== 0"}
