# Every machine goes down at the same moment and starts again ten seconds later.
#
# Why this exists: this happens in a power cut, or if someone upgrades everything at once. Everything in memory is lost on
# all nodes: the coordinator, its epoch, its plan. If epochs started again from the beginning, an old packet would outrank
# the new ones. If an empty report counted as an empty disk, everything would be copied or, worse, created again. So the
# voters have their promises on disk, the groups have their epochs, and nothing is planned until enough members have
# reported.
format: 1
name: everything-restarts
about: After a restart of everything at once, the same replicas are in the same places, in a higher epoch.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 160s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 10s, crash: all}
expect:
  always:
    - quorum-kept
    - epoch-never-decreases
    - one-coordinator-per-epoch
    - acknowledged-data-kept
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {views: agree, within: 20s, after: 70s}
    - {coordinator: agree, at: all, within: 30s, after: 70s}
    - {partitions: replicated, within: 40s, after: 70s}
    - {partitions: known, at: all, within: 50s, after: 70s}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
