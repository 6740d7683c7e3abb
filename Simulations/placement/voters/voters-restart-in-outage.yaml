# A node dies for good. Before it is replaced, all voters restart at once, so the next coordinator has never heard of it.
# Then an operator drains another node. In the end the replicas of the dead node have to be recovered.
#
# Why this exists: members do not exchange the attributes of dead nodes, and most members that start later never learn of
# the death. So drained replicas were put into the rack of the dead node, beside its replicas. In some runs its own replicas
# were never recovered, because only one voter knew of its death. Now voters remember across restarts which members the
# groups count on.
format: 1
name: voters-restart-in-outage
about: If a node dies before all voters restart, its rack is still known, and it is replaced in time.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, stall_after: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 50MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, crash: n4}
  - {at: 58s, for: 10s, crash: "n[1-3]"}
  - {at: 75s, direct: {drain: n9, through: n1}}
expect:
  always:
    - moves-near-optimum
    - replicas-in-distinct-racks
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - recovery-after-delay
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {replicas: 0, at: n9, within: 100s, after: 75s}
    - {partitions: replicated, within: 100s, after: 110s}
  measure:
    # 72 replicas on nine nodes: eight on the drained node, and eight on the dead one.
    moves: "== 16"
