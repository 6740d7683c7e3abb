# A leader is cut off from all others. When it returns, it still does not reach its follower, whose agent has restarted meanwhile.
#
# Why this exists: the leader reported the missing follower while nobody heard it. Until that report has reached every member,
# they hold the one from before the cut, in which all replicas are in sync.
format: 1
name: leader-returns-behind-a-one-way-cut
about: No member reports healthy from what a leader said before it was cut off.
seeds: {count: 10, first: 1}
run: {until: 120s}
nodes: {count: 5, racks: 5, config: {recover_after: 20s, stall_after: 40s, scale: 400}}
voters: [n1, n2, n3]
topics: |
  logs/0 400MB n2 n1
  logs/1 400MB n3 n5
  logs/2 400MB n4 n3
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 27s, for: 43s, agent-stop: n5}
  - {at: 59s, for: 32s, cut: n3 <-> *}
  - {at: 85s, for: 40s, cut: n3 -> n5}
expect:
  always: [green-is-true]
