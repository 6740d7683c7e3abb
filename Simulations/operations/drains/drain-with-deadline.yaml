# An operator drains a broker with a deadline before it is switched off. Later it may have replicas again.
#
# Why this exists: decommissioning a node is a routine task, and often hangs without a message (redpanda PR #26054: no
# reason for a stalled drain; strimzi #11296). All replicas and leaders have to leave in order and within the budgets, and
# no partition may be a replica short at any moment. When the node may have replicas again, only its fair share comes back.
format: 1
name: drain-with-deadline
about: A drained broker is empty before its deadline, no partition is a replica short, and replicas come back only when allowed.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {drain: n5, within: 60s, through: n8}}
  - {at: 151s, direct: {uncordon: n5}}
expect:
  always:
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - plan-settles
    - moves-near-optimum
    - everything-explained
  never:
    - {member: all, is: suspect}
    - {plan: copies, by: all, from: 121s, to: 150s}
  eventually:
    - {partitions: replicated, within: 10s, after: 50s}
    - {replicas: 0, at: n5, within: 60s, after: 60s}
    - {leads: 0, at: n5, within: 60s, after: 60s}
    - {partitions: replicated, within: 10s, after: 120s}
    - {replicas: 6, at: n5, within: 60s, after: 150s}
    - {partitions: replicated, within: 20s, after: 210s}
  measure:
    # 54 replicas on nine nodes: six go and six come.
    moves: "== 12"
    objections: "== 0"
    unlawful_steps: "== 0"
