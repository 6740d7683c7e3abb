# Twelve brokers restart one after the other, one every fifteen seconds. Each is down for five seconds.
#
# Why this exists: most processes are down longer than the two seconds in which they cannot be declared dead
# (`rolling-restart` has the arithmetic). Their deaths are real, and are reported, but must not cause any work. A node that
# is back with its identity within `recover_after`, which is thirty seconds here, finds its replicas where it left them. All
# members accept it again at once.
format: 1
name: rolling-restart-slow
about: Brokers that are down for five seconds each are declared dead and accepted again, and no replica moves.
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
  - {at: 60s, rolling-restart: {nodes: all, every: 15s, down: 5s}}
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
    - {member: all, is: dead, longer_than: 5s}
    - {member: all, is: suspect, longer_than: 6s}
  eventually:
    - {partitions: replicated, within: 5s, after: 40s}
    - {views: agree, within: 10s, after: 230s}
    - {coordinator: agree, at: all, within: 30s, after: 230s}
    - {partitions: replicated, within: 30s, after: 230s}
    - {partitions: known, at: all, within: 40s, after: 230s}
  sometimes: [suspicion-timeout, rejoin-after-death]
  measure:
    moves: "== 0"
    # Deaths that are declared just before the restart is known everywhere, of 132 that might be wrong.
    false_deaths: "<= 6"
    join: "< 5s"
    raises: "<= 6"
