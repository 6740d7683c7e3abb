# A member refutes an accusation. Then a malicious member repeats the outdated accusation again and again.
#
# Why this exists: accusations travel for a while after they were refuted. If a member answered each of them again, it would
# raise its incarnation for nothing, and all others would pass the update on. Then a single replayed datagram would make the
# whole cluster gossip (SWIM, section 4.2: only a suspicion in the present incarnation is refuted). So there must be one
# refutation per accusation.
format: 1
name: stale-accusations
about: An accusation that was refuted before causes no second refutation.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 12}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: +0}}}
  - {at: 40s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: -1}}}
  - {at: 41s, inject: {into: all, from: n2, claim: {member: n5, is: dead, incarnation: -1}}}
  - {at: 42s, inject: {into: all, from: n2, claim: {member: n5, is: suspect, incarnation: -1}}}
  - {at: 45s, inject: {into: n5, from: n2, claim: {member: n5, is: suspect, incarnation: -1}}}
  - {at: 46s, inject: {into: n5, from: n2, claim: {member: n5, is: dead, incarnation: -1}}}
  - {at: 50s, inject: {into: n5, from: n2, claim: {member: n5, is: suspect, incarnation: -1}}}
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
    - {member: n5, is: suspect, from: 35s}
    - {member: ["n[1-4]", "n[6-12]"], is: suspect}
    - {local_health: ">= 1", at: n5, from: 39s}
  eventually:
    - {views: agree, within: 5s, after: 26s}
    - {views: agree, within: 1s, after: 60s}
  measure:
    raises: "== 1"
    false_deaths: "== 0"
