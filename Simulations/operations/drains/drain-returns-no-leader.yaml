# A second drain begins while the moves of the first one run.
#
# Why this exists: the new plan counted leaders that those moves were about to replace, so a leadership moved and returned.
format: 1
name: drain-returns-no-leader
about: A plan counts the leaders that the running moves will leave behind.
seeds: {count: 1, first: 2}
run: {warmup: 30s, until: 120s}
nodes: {count: 6, racks: 5}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 16, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n1}}
  - {at: 41s, direct: {drain: n2}}
expect:
  measure:
    leader_changes: "<= 12"
