# Twelve brokers restart one after the other, one every fifteen seconds. Each is down for two seconds.
#
# Why this exists: this is the upgrade that every cluster goes through most often. If each restart counts as a death and a
# new node, each of them copies a node's data away and back again, and the upgrade takes days. A node that is back with its
# identity within `recover_after` is the same node. It may be missed, but no replica moves.
#
# Why two seconds: a probe takes one period to fail, the shortest suspicion timeout of twelve members is 2 * log10(12) = 2.2
# periods, and the update about a restart takes about one period to the last member. 1 + 2.2 - 1 = 2.2, so a node that is
# back within two seconds is never declared dead. At 2.5 s one death in 1,300 is declared before the update arrives, at 4 s
# a third of them are. See `rolling-restart-slow`.
format: 1
name: rolling-restart
about: All brokers restart one by one, no replica moves, and all members accept each of them within seconds.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 12
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, rolling-restart: {nodes: all, every: 15s, down: 2s}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - quorum-kept
    - one-change-per-partition
    - epoch-never-decreases
  never:
    - {member: all, is: dead}
    - {member: all, is: suspect, longer_than: 6s}
  eventually:
    - {partitions: replicated, within: 5s, after: 40s}
    - {views: agree, within: 10s, after: 230s}
    - {coordinator: agree, at: all, within: 30s, after: 230s}
    - {partitions: replicated, within: 30s, after: 230s}
    - {partitions: known, at: all, within: 40s, after: 230s}
  measure:
    moves: "== 0"
    false_deaths: "== 0"
    join: "< 5s"
