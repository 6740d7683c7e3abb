# A malicious member accuses a healthy one to all others, at incarnations of its present boot: its own, the next one, and
# one a million above. It also claims that the member is alive at an incarnation that the member has never reached.
#
# Why this exists: such claims cannot be distinguished from true ones, because the seal is valid, and a refutation may have
# been missed. They must not be worse than a mistake: the victim learns of the claim, raises its incarnation, and is alive
# everywhere within four seconds. Incarnations that jump must neither overflow nor leave different views behind.
format: 1
name: insider-accuses
about: Wrong accusations at incarnations of the present boot are refuted everywhere within four seconds.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: +0}}}
  - {at: 35s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: +1}}}
  - {at: 45s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: +1000000}}}
  - {at: 55s, inject: {into: all, from: n2, claim: {member: n5, is: alive, incarnation: +1000000}}}
  # Only one member gets this claim, and passes it on.
  - {at: 65s, inject: {into: n9, from: n2, claim: {member: n5, is: suspect, incarnation: +1000000}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - traffic-bounded
  never:
    - {member: all, is: dead}
    - {member: n5, is: suspect, longer_than: 4s}
    - {member: ["n[1-4]", "n[6-16]"], is: suspect}
  eventually:
    - {views: agree, within: 4s, after: 26s}
    - {views: agree, within: 4s, after: 46s}
    - {views: agree, within: 5s, after: 56s}
    - {views: agree, within: 5s, after: 66s}
  sometimes: [suspicion, refutation]
  measure:
    false_deaths: "== 0"
    refute: "< 4s"
