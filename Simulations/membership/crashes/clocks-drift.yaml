# Every clock runs at its own rate, up to five per cent too fast or too slow, and wall clocks jump by years in both
# directions. Then one node crashes, and one whose clock jumped restarts.
#
# Why this exists: times that were compared between machines, or read from the wall clock, have stopped gossip timers for
# good (scylla #403) and made whole clusters reject a restarted node (CASSANDRA-10969). Here only durations on a monotonic
# clock count, and a restarted node gets a higher boot epoch from its saved state. So the bounds are those of `single-crash`
# plus five per cent.
format: 1
name: clocks-drift
about: With drifting and jumping clocks a crash is found as fast as usual, and no other node is suspected.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 80s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 1s, clock: {n1: {drift: +50000ppm}, n2: {drift: -50000ppm}, n3: {drift: +20000ppm}, n4: {drift: -50000ppm}}}
  - {at: 2s, clock: {n6: {drift: +50000ppm}, n7: {drift: -10000ppm}}}
  - {at: 16s, clock: {n2: {back: 2y}, n3: {ahead: 2y}, n8: {back: 2y}}}
  - {at: 20s, crash: n5}
  - {at: 50s, for: 2s, crash: n8}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - death-after-suspicion
  never:
    - {member: healthy, is: suspect}
    - {member: n8, is: dead}
  eventually:
    - {member: n5, is: dead, at: all, within: 21s, after: 20s}
    - {member: n8, is: alive, at: all, within: 5s, after: 52s}
    - {views: agree, within: 10s, after: 52s}
  measure:
    first_suspected: "< 8400ms"
    all_know: "< 15750ms"
    false_deaths: "== 0"
