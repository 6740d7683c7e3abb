# One of three zones is lost, this time for good, and an operator confirms it.
#
# Why this exists: a safety stop that cannot be released is an outage of its own (Cruise Control #2269: missed when
# re-enabled). Without a confirmation the cluster waits. Once an operator confirms that the loss is real, the lost replicas
# are placed on the remaining nodes, spread as well as two zones allow. The confirmation covers only this loss, so that the
# next one is held again.
format: 1
name: zone-loss-confirmed
about: The loss of a zone is held until it is confirmed. Then every partition gets its replicas in the remaining zones.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 12
  zones: {a: 33.4%, b: 33.3%, c: 33.3%}
  racks: 12
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n5, n9]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: b}
  - {at: 161s, direct: confirm}
expect:
  always:
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - recovery-after-delay
    - everything-explained
  never:
    - {plan: copies, by: all, from: 80s, to: 160s}
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 120s, after: 165s}
    - {partitions: known, at: healthy, within: 120s, after: 165s}
  measure:
    moves: "== 24"
    objections: "== 0"
