# An operator moves replicas with the broker's own tool while Muster runs.
#
# Why this exists: while the broker copies, a partition has one member more than it should have. Muster took that for a
# surplus replica, and undid the operator's move.
format: 1
name: reassigned-by-others
about: Muster does not interfere with changes that a broker makes by itself.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 150s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 200MB}
brokers: {foreign: true, votes: none, bandwidth: 100MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, reassign: orders}
expect:
  always: [acknowledged-data-kept, epoch-never-decreases, plan-settles]
  eventually:
    - {partitions: replicated, within: 50s, after: 90s}
  measure:
    unlawful_steps: "== 0"
