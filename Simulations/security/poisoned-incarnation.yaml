# A malicious member claims with a valid seal that another one is suspect, dead or left, at an incarnation that it cannot
# reach: one of a boot a hundred years ahead, or the highest possible one. It sends the claim to all members, including the
# victim.
#
# Why this exists: a forged or corrupted incarnation outranks everything that the victim can say. memberlist ignores such
# numbers only in the victim. foca reaches its maximum and gives up the identity. In both the victim is lost for as long as
# any member remembers the claim. Here members believe no accusation about a boot that the accused member itself has not
# announced, so such a claim never changes any view. (A false claim about the present boot cannot be distinguished from a
# true one. It is refuted like any other, see `insider-accuses`.)
format: 1
name: poisoned-incarnation
about: Accusations at incarnations that cannot be reached are rejected by all members.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: max}}}
  - {at: 30s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: future-epoch}}}
  - {at: 35s, inject: {into: all, from: n2, claim: {member: n5, is: dead, incarnation: future-epoch}}}
  - {at: 40s, inject: {into: all, from: n2, claim: {member: n5, is: dead, incarnation: max}}}
  - {at: 45s, inject: {into: all, from: n2, claim: {member: n5, is: left, incarnation: max}}}
  - {at: 46s, inject: {into: all, from: n2, claim: {member: n5, is: left, incarnation: future-epoch}}}
  - {at: 50s, inject: {into: all, from: n2, claim: {member: n5, is: alive, incarnation: max}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - self-never-accused
    - events-match-views
    - traffic-bounded
    - only-owner-raises-incarnation
  never:
    - {member: all, is: suspect}
    - {member: all, is: dead}
    - {member: all, is: left}
  eventually:
    - {member: n5, is: alive, at: all, within: 1s, after: 51s}
    - {views: agree, within: 5s, after: 51s}
  measure:
    suspicions: "== 0"
