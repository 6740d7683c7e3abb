# Fifteen members are told by an accepted packet that the sixteenth is dead. It is alive, and sends and answers as before.
#
# Why this exists: a member that is told that others see it as dead must answer, but that must not become an endless
# exchange (foca #25: two members answered each other at network speed). Here each peer tells it at most once per period. It
# raises its incarnation, and is back within a few periods with hardly more than the usual load.
format: 1
name: dead-talker
about: A member that is wrongly seen as dead is back within a few periods, without a flood.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 60s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, inject: {into: "n[1-15]", from: n15, claim: {member: n16, is: dead, incarnation: +0}}}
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
    - {member: "n[1-15]", is: suspect}
    - {member: n16, is: dead, from: 24s}
  eventually:
    - {views: agree, within: 4s, after: 20s}
  measure:
    messages_peak: "<= 60"
    messages_per_node_second: "<= 4"
