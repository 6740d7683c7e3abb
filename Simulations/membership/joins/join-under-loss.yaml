# Sixteen members join a seed one by one, two seconds apart, while every tenth datagram is lost.
#
# Why this exists: in the measurements of the SWIM paper, most members that join at this loss are gone again when the last
# one joins. Each was wrongly declared dead, and nothing undoes that. Here all seventeen must stay.
format: 1
name: join-under-loss
about: Seventeen members that join at 10 % loss all stay members.
seeds: {count: 20, first: 1}
run: {warmup: 4s, until: 120s}
nodes: {count: 1}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}, loss: 10%}
timeline:
  - {at: 5s, join: 1}
  - {at: 7s, join: 1}
  - {at: 9s, join: 1}
  - {at: 11s, join: 1}
  - {at: 13s, join: 1}
  - {at: 15s, join: 1}
  - {at: 17s, join: 1}
  - {at: 19s, join: 1}
  - {at: 21s, join: 1}
  - {at: 23s, join: 1}
  - {at: 25s, join: 1}
  - {at: 27s, join: 1}
  - {at: 29s, join: 1}
  - {at: 31s, join: 1}
  - {at: 33s, join: 1}
  - {at: 35s, join: 1}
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
    - {member: all, is: dead}
  eventually:
    - {members: "== 17", at: all, within: 15s, after: 35s}
    - {members: "== 17", at: all, within: 1s, after: 118s}
  counts:
    - {member: all, joined: "== 1", at: all}
    - {member: all, removed: "== 0", at: all}
  sometimes: [loss, page]
  measure:
    join: "< 15s"
