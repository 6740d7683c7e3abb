# All nodes of a cluster should stop for good, for example because a namespace is deleted.
#
# Why this exists: otherwise the second node would wait for the first one to come back, as long as the orchestrator lets it.
format: 1
name: cluster-taken-down
about: When the whole cluster is stopped, no node waits for another one for more than five minutes.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 820s}
nodes:
  count: 4
  config: {recover_after: 20m, stabilize: 2s, renew: 1s, expected_members: 4}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 16, replicas: 3, size: 5MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, stop-when-safe: {nodes: "n[1-3]", down: 400s}}
  - {at: 61s, stop-when-safe: {nodes: n4, down: 400s}}
expect:
  always: [stops-unnoticed, quorum-kept, acknowledged-data-kept]
  eventually:
    - {members: "== 4", at: all, within: 25s, after: 765s}
