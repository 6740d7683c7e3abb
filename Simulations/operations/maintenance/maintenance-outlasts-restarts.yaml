# A broker has a maintenance window of two minutes and does not come back. Meanwhile the agents of all others are down for a
# minute.
#
# Why this exists: a maintenance window started again from the beginning whenever agents restarted, for example in an
# upgrade (redpanda #12548). So the replicas of a broker that was gone were replaced much later.
format: 1
name: maintenance-outlasts-restarts
about: A maintenance window ends at the announced time, however often agents restart.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 5MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {maintenance: n6, lasts: 2m, through: n1}}
  - {at: 75s, crash: n6}
  - {at: 100s, for: 60s, agent-crash: "n[1-5]"}
expect:
  always: [quorum-kept, recovery-after-delay, everything-explained]
  never:
    - {plan: copies, by: all, from: 60s, to: 178s}
  eventually:
    - {partitions: replicated, within: 35s, after: 181s}
