# Two agents are configured with different voters: each names only itself. Later the voters are changed on one node after
# the other.
#
# Why this exists: with two lists there can be two majorities without a common voter, and two coordinators in one epoch,
# each of which believes that it was elected (elastic #74598). So a coordinator needs a majority of each list by which
# another one could be elected.
format: 1
name: voters-differ
about: If coordinators are elected by different voters, only one makes plans, and it continues while the voters are changed.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 200s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 1ms, set-voters: {nodes: n2, voters: [n2]}}
  - {at: 60s, set-voters: {nodes: n1, voters: [n4, n5, n6]}}
  - {at: 63s, set-voters: {nodes: n2, voters: [n4, n5, n6]}}
  - {at: 66s, set-voters: {nodes: n3, voters: [n4, n5, n6]}}
  - {at: 69s, set-voters: {nodes: n4, voters: [n4, n5, n6]}}
  - {at: 72s, set-voters: {nodes: n5, voters: [n4, n5, n6]}}
  - {at: 75s, set-voters: {nodes: n6, voters: [n4, n5, n6]}}
  - {at: 100s, crash: n3}
expect:
  always:
    - one-planner-per-epoch
    - epoch-never-decreases
    - quorum-kept
    - compared-and-set
    - plan-settles
    - everything-explained
  eventually:
    - {coordinator: agree, at: all, within: 10s, after: 20s}
    - {partitions: replicated, within: 10s, after: 30s}
    - {coordinator: agree, at: all, within: 15s, after: 80s}
    - {partitions: replicated, within: 60s, after: 120s}
