# A broker has a maintenance window, and is down for much longer than `recover_after`.
#
# Why this exists: a kernel upgrade takes twenty minutes. If self-healing does not know of it, it copies the whole broker's
# data away in the meantime (redpanda #5572: it fights the maintenance; Cruise Control #1367). The announcement only moves
# the leaders away from the node.
format: 1
name: maintenance-window
about: A broker in maintenance leads nothing before it goes down, and no replica moves.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {maintenance: n5, lasts: 2m, through: n8}}
  - {at: 80s, for: 70s, crash: n5}
expect:
  always:
    - quorum-kept
    - recovery-after-delay
    - everything-explained
  never:
    - {plan: copies, by: all, from: 60s}
  eventually:
    - {partitions: replicated, within: 10s, after: 50s}
    - {leads: 0, at: n5, within: 19s, after: 60s}
    - {partitions: replicated, within: 20s, after: 151s}
    - {partitions: known, at: all, within: 30s, after: 151s}
  measure:
    moves: "== 0"
    objections: "== 0"
