# All hosts lose power just after the first partitions were created. The voters return first, and expect only each other.
# The hosts that alone hold some partitions return later.
#
# Why this exists: the voters saved a partition only a second after they had heard of it. They created it again, and its
# first replicas were deleted when their hosts returned.
format: 1
name: power-cut-after-creation
about: A partition that may exist on members that are away is not created again.
seeds: {count: 20, first: 1}
run: {until: 90s}
nodes:
  count: 5
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, expected_members: 3, moves: 50, moves_in: 50, moves_out: 50,
    mass_failure_percent: 100}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 2, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 0s, when: {after: 1..10}, crash: all}
  - {at: 20s, restart: [n1, n2, n3]}
  - {at: 50s, restart: [n4, n5]}
expect:
  always: [nothing-lost]
  eventually:
    - {partitions: replicated, within: 30s, after: 50s}
