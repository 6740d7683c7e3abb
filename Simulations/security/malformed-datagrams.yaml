# A malicious member sends random bytes of all sizes to all others, while members crash and join.
#
# Why this exists: if an update crashes every member that reads it, gossip spreads it to all members within seconds (fly.io,
# 2024-09-01). So an unreadable datagram must only raise a counter at its receiver, and must not affect any other member.
# Nothing of it is passed on, no member answers more slowly, and no view changes.
format: 1
name: malformed-datagrams
about: Random bytes with a valid seal stop no member, do not spread and change no view.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 10}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25000ms, inject: {into: all, from: n1, bytes: random(1)}}
  - {at: 26100ms, inject: {into: all, from: n1, bytes: random(2)}}
  - {at: 27200ms, inject: {into: all, from: n1, bytes: random(3)}}
  - {at: 28300ms, inject: {into: all, from: n1, bytes: random(7)}}
  - {at: 29400ms, inject: {into: all, from: n1, bytes: random(13)}}
  - {at: 30500ms, inject: {into: all, from: n1, bytes: random(24)}}
  - {at: 31600ms, inject: {into: all, from: n1, bytes: random(40)}}
  - {at: 32700ms, inject: {into: all, from: n1, bytes: random(64)}}
  - {at: 33800ms, inject: {into: all, from: n1, bytes: random(100)}}
  - {at: 34900ms, inject: {into: all, from: n1, bytes: random(200)}}
  - {at: 36000ms, inject: {into: all, from: n1, bytes: random(400)}}
  - {at: 37100ms, inject: {into: all, from: n1, bytes: random(800)}}
  - {at: 38200ms, inject: {into: all, from: n1, bytes: random(1087)}}
  - {at: 30s, crash: n10}
  - {at: 32s, join: 1}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagrams-conserved
    - memory-bounded
    - time-advances
  never:
    - {member: healthy, is: suspect}
  eventually:
    - {member: n10, is: dead, at: all, within: 20s, after: 30s}
    - {member: n11, is: alive, at: all, within: 5s, after: 32s}
    - {views: agree, within: 5s, after: 50s}
  measure:
    # Exactly as many as without these bytes, because they are not answered. Answers would add 0.2, which is less than single runs differ.
    messages_per_node_second: "<= 3"
    messages_per_node_second_mean: "<= 2.8"
