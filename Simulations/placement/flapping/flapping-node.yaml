# A broker is up for ten seconds and down for ten, for five minutes.
#
# Why this exists: a node that comes and goes makes careless balancers copy the same data again and again (Rapid measured 32
# % less throughput; Uber had to damp flapping by hand). Here the member list shows the true state each time, and the plan
# waits. A node that is back before `recover_after` has lost nothing, so nothing is copied, however often it crashes.
format: 1
name: flapping-node
about: The member list follows a node that flaps every ten seconds, and no replica moves.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 380s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 10s, crash: n5}
  - {at: 80s, for: 10s, crash: n5}
  - {at: 100s, for: 10s, crash: n5}
  - {at: 120s, for: 10s, crash: n5}
  - {at: 140s, for: 10s, crash: n5}
  - {at: 160s, for: 10s, crash: n5}
  - {at: 180s, for: 10s, crash: n5}
  - {at: 200s, for: 10s, crash: n5}
  - {at: 220s, for: 10s, crash: n5}
  - {at: 240s, for: 10s, crash: n5}
  - {at: 260s, for: 10s, crash: n5}
  - {at: 280s, for: 10s, crash: n5}
  - {at: 300s, for: 10s, crash: n5}
  - {at: 320s, for: 10s, crash: n5}
  - {at: 340s, for: 10s, crash: n5}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - events-match-views
    - quorum-kept
    - one-change-per-partition
  never:
    - {member: healthy, is: dead}
    - {member: n5, is: dead, from: 352s}
  eventually:
    - {partitions: replicated, within: 5s, after: 40s}
    - {member: n5, is: alive, at: all, within: 10s, after: 342s}
    - {views: agree, within: 10s, after: 342s}
    - {partitions: known, at: all, within: 30s, after: 342s}
  sometimes: [suspicion]
  measure:
    moves: "== 0"
    false_deaths: "== 0"
