# The power fails. Seven of nine nodes restart, including the voters. The last two stay down for two more minutes. Some
# partitions have both of their replicas on these two, so no live node knows anything about them.
#
# Why this exists: a partition that no broker reports looks like one that was never created. It was planned as new on live
# nodes as soon as the expected number of members was present. If a broker creates it, there is an empty duplicate of it
# when the others come back. So voters remember across restarts which partitions exist.
format: 1
name: existing-partitions
about: A partition whose replicas are all away is not created again, however many nodes restart.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, expected_members: 5}
voters: [n1, n2, n3]
topics:
  - {name: pair, partitions: 36, replicas: 2, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 10s, crash: "n[1-7]"}
  - {at: 60s, for: 120s, crash: "n[8-9]"}
expect:
  always:
    - acknowledged-data-kept
    - everything-explained
    - epoch-never-decreases
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {partitions: replicated, within: 60s, after: 180s}
  measure:
    # Groups refuse to be created twice.
    refused_steps: "== 0"
