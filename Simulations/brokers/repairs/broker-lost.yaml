# A broker dies while its agent runs on, and is not started again.
#
# Why this exists: a broker that crashes in a loop is the most common failure, and its agent stays healthy. The member list
# shows nothing, so its partitions could lack a replica for ever.
format: 1
name: broker-lost
about: If a broker is gone while its agent lives, its replicas are recovered after the same time as those of a dead node.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, broker-crash: n5}
expect:
  always: [quorum-kept, replacement-first, acknowledged-data-kept, plan-settles, everything-explained, recovery-after-delay, moves-near-optimum]
  eventually:
    - {replicas: 0, at: n5, within: 60s, after: 180s}
    - {partitions: replicated, within: 60s, after: 180s}
  measure:
    unlawful_steps: "== 0"
