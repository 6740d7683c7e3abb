# A drain has left two replicas in one rack, and one of these nodes dies. Then the drained node is free again.
#
# Why this exists: the living replica moved to the free rack at once. When the dead node was given up, it was copied back.
format: 1
name: rack-shared-with-the-dead
about: A replica does not leave its rack because of a dead member that is about to be replaced.
seeds: {count: 10, first: 1}
run: {until: 115s}
nodes:
  count: 4
  racks: 3
  config: {recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
  - {name: logs, partitions: 2, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 27365ms, direct: {drain: n2}}
  - {at: 41698ms, for: 39275ms, crash: n4}
  - {at: 54744ms, direct: {uncordon: n2}}
expect:
  always: [plan-settles]
  eventually:
    - {partitions: replicated, within: 30s, after: 85s}
  measure:
    moves: "<= 27"
