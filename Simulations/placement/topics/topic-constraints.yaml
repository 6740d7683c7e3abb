# Topics have constraints: one must stay out of a rack, and one is pinned to a node that must not lead it. A broker dies,
# another one is drained, and all nodes restart.
#
# Why this exists: data that must stay in one jurisdiction, or on the machines with fast disks, must stay there in a
# failure, too. And a restarted node that has not announced its rack yet must not lose its replicas because of that.
format: 1
name: topic-constraints
about: No node ever gets a replica that it must not have, and replicas that may move do.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 360s}
nodes:
  count: 8
  racks: 4
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 10MB, constraints: {within: [r1, r2, r3]}}
  - {name: audit, partitions: 6, replicas: 3, size: 5MB, constraints: {pin: n8, exclude: n2, exclude_leader: n8}}
  - {name: logs, partitions: 8, replicas: 3, size: 5MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n6}
  - {at: 120s, direct: {drain: n7}}
  - {at: 180s, for: 5s, crash: ["n[1-5]", n7, n8]}
  - {at: 220s, direct: {uncordon: n7}}
  # The successor is in a rack that is forbidden for one topic.
  - {at: 290s, direct: {replace: n7, by: n4}}
expect:
  always:
    - constraints-kept
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - replicas-in-distinct-racks
    - recovery-after-delay
    - plan-settles
    - moves-near-optimum
    - everything-explained
  never:
    # After the restart everything is where it was.
    - {plan: copies, by: all, from: 180s, to: 219s}
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {partitions: replicated, within: 45s, after: 60s}
    - {partitions: replicated, within: 30s, after: 120s}
    - {partitions: replicated, within: 40s, after: 220s}
    - {partitions: replicated, within: 45s, after: 290s}
