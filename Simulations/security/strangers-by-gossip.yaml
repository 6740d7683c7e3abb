# A member of an established cluster tells all others that five hundred unknown members are alive.
#
# Why this exists: a member with an old list, or one that invents members, fills the lists of all others with dead entries.
# 400 real nodes were shown as 6,000 (foca #31). Each entry was probed, suspected and declared dead again, and got data
# assigned. Entries in another member's list are only candidates, and gossip from a single member must not count for more.
format: 1
name: strangers-by-gossip
about: Five hundred unknown members that one member names get into no list, and six real new members are accepted at once.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, stale-joiner: {into: all, from: n2, count: 500}}
  - {at: 80s, join: 6}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
    - traffic-bounded
    # No list is longer than there are identities.
    - memory-bounded
  never:
    - {member: all, is: suspect}
    - {member: all, is: dead}
  eventually:
    - {members: "== 16", at: all, within: 1s, after: 60s}
    - {members: "== 22", at: all, within: 5s, after: 80s}
    - {views: agree, within: 5s, after: 80s}
  measure:
    join: "< 5s"
    suspicions: "== 0"
    # The named members are contacted, at most 32 of them per period.
    messages_peak: "<= 90"
