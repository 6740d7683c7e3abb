# A tenth broker joins nine full ones. It gets its replicas one after the other, at most two at a time.
#
# Why this exists: every balancer prefers a new, empty broker as a target. Without a limit all moves go to it at once, its
# disk and its link are saturated, and produce requests for its first replicas time out (Cruise Control #2382, #150;
# scylladb #16935 fills one node at a time). Here budgets limit the copies into a node. The other moves wait, with a reason.
format: 1
name: new-broker-in-turn
about: A new broker gets its share with at most two copies at a time, and every copy is needed.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, moves_in: 2}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 30, replicas: 3, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, join: 1}
expect:
  always:
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - plan-settles
    - moves-near-optimum
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {plan: made, within: 30s, after: 60s}
    - {partitions: replicated, within: 60s, after: 120s}
    - {partitions: known, at: all, within: 60s, after: 120s}
  sometimes: [move]
  measure:
    # 30 replicas in each rack, and its rack has four nodes now: seven or eight on each of these.
    moves: "== 7"
    learners_in_peak: "<= 2"
    unlawful_steps: "== 0"
