# Three restarts without a disk: one member restarts with its clock two years behind, another one with its clock two years
# ahead, and this one restarts again after its clock was corrected.
#
# Why this exists: if the generation is taken from the wall clock, peers reject a restarted node whose clock is a year off,
# in either direction, until the whole cluster is restarted (CASSANDRA-10969, scylla #5164, #6083), or ignore it silently
# (swim-js #10, scylla #3331). So a restarted member that learns of a higher number of its own has to raise its number above
# that.
format: 1
name: restart-wrong-clock
about: A member that restarts with a wrong clock and without its state is accepted within seconds.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 120s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: n4}
  - {at: 21s, clock: {n4: {back: 2y}}}
  - {at: 22s, restart: {n4: lose}}
  - {at: 40s, crash: n5}
  - {at: 41s, clock: {n5: {ahead: 2y}}}
  - {at: 42s, restart: {n5: lose}}
  - {at: 60s, crash: n5}
  - {at: 61s, clock: {n5: {ahead: 0s}}}
  - {at: 90s, restart: {n5: lose}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
    - traffic-bounded
  never:
    - {member: "n[1-3]", is: suspect}
    - {member: "n[6-8]", is: suspect}
    - {member: n4, is: dead}
    - {member: n5, is: dead, to: 60s}
    - {member: n5, is: dead, from: 95s}
  eventually:
    - {member: n4, is: alive, at: all, within: 5s, after: 22s}
    - {views: agree, within: 5s, after: 22s}
    - {member: n5, is: alive, at: all, within: 5s, after: 42s}
    - {views: agree, within: 5s, after: 42s}
    - {member: n5, is: dead, at: healthy, within: 20s, after: 60s}
    - {member: n5, is: alive, at: healthy, within: 5s, after: 90s}
    - {views: agree, within: 5s, after: 90s}
  sometimes: [rejoin-new-epoch, rejoin-after-death]
