# The voter loses its state directory while the two nodes that hold a topic are away. It plans to create the topic again.
# Then the two return.
#
# Why this exists: the planned creation stayed in force, and moved each partition from its first replicas to the planned
# ones.
format: 1
name: partition-turns-up
about: A planned creation is void once the partition turns up.
seeds: {count: 20, first: 1}
run: {warmup: 30s, until: 150s}
nodes:
  count: 5
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, expected_members: 3}
voters: [n1]
topics:
  - {name: orders, partitions: 4, replicas: 2, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 1s, direct: {cordon: n1}}
  - {at: 1s, direct: {cordon: n2}}
  - {at: 1s, direct: {cordon: n3}}
  - {at: 40s, crash: all}
  - {at: 50s, restart: {"n[1-3]": lose}}
  - {at: 80s, restart: [n4, n5]}
expect:
  always: [acknowledged-data-kept]
  eventually:
    - {partitions: replicated, within: 30s, after: 80s}
    - {replicas: ">= 1", at: [n4, n5], within: 5s, after: 140s}
  measure:
    # Eight replicas on five nodes: two stay on each of the first two.
    moves: "<= 4"
