# A Kafka follower stops fetching one partition. Its broker runs on.
#
# Why this exists: the follower counted as catching up for ever.
format: 1
name: stalled-follower-is-replaced
about: A follower that makes no progress is reported with its node, and replaced.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 4, config: {act: on-events, recover_after: 80s, stall_after: 40s}}
voters: [n1, n2, n3]
topics: |
  alerts/0 1MB n1 n2 n3
  billing/0 1MB n2 n3 n4
brokers: {like: kafka, needs: 2}
timeline:
  - {at: 30s, broker-fault: {nodes: n3, how: replica-stalls}}
expect:
  never:
    - {plan: copies, by: all, from: 30s, to: 109s}
  eventually:
    - {reports: replica-stalled, about: alerts/0 n3, within: 15s, after: 90s}
    - {partitions: replicated, within: 30s, after: 110s}
  measure:
    moves: "== 1"
    unwritable: "== 0"
