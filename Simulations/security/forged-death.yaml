# A malicious member declares healthy members dead, at incarnations of their present boot that they have not reached yet.
#
# Why this exists: a member is declared dead only after a suspicion, and no node can have suspected an incarnation that
# never existed. If only the higher number counted, a single datagram could kill any member, everywhere at once, and
# recovery would begin to copy its data (memberlist believes such claims). Here such a claim is treated as an accusation
# like any other: the victim learns of it and refutes it.
format: 1
name: forged-death
about: A claim of death for an incarnation that was never suspected counts as an accusation, and is refuted.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, inject: {into: all, from: n2, claim: {member: n5, is: dead, incarnation: +1}}}
  - {at: 40s, inject: {into: n9, from: n2, claim: {member: n6, is: dead, incarnation: +1}}}
  - {at: 55s, inject: {into: "n[8-16]", from: n2, claim: {member: n7, is: dead, incarnation: +1000000}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - death-after-suspicion
    - events-match-views
    - traffic-bounded
  never:
    - {member: all, is: dead}
    - {member: all, is: suspect, longer_than: 4s}
    - {member: ["n[1-4]", "n[8-16]"], is: suspect}
  eventually:
    - {views: agree, within: 4s, after: 26s}
    - {views: agree, within: 4s, after: 41s}
    - {views: agree, within: 5s, after: 56s}
  sometimes: [suspicion, refutation]
  measure:
    false_deaths: "== 0"
    raises: "== 3"
