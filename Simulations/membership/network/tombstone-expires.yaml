# Two halves of sixteen members forget each other: dead members are forgotten after twenty seconds, and the partition lasts
# two minutes. Meanwhile a member of each half crashes.
#
# Why this exists: a tombstone must last until every member that still sees the dead one as alive has learned of the death.
# Otherwise it protects nothing (foca #31, chitchat #161). After the merge the dead members may come back only for as long
# as it takes to probe them once, although there are no tombstones of them any more. And the halves have to find each other
# through their seeds, although they have forgotten each other.
format: 1
name: tombstone-expires
about: Halves that have forgotten each other merge, and the dead members of neither half come back.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 220s}
nodes: 
  count: 16
  join: {via: [n1, n9]}
  config: {retention: 20s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 120s, split: [["n[1-8]"], ["n[9-16]"]]}
  - {at: 60s, crash: [n4, n12]}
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
    - {member: ["n[1-3]", "n[5-11]", "n[13-16]"], is: dead, at: all, from: 165s}
    - {member: "n[1-8]", is: dead, at: "n[1-8]", to: 60s}
    - {member: crashed, is: alive, at: all, from: 165s}
  eventually:
    - {members: "== 7", at: "n[1-8]", within: 30s, after: 100s}
    - {members: "== 7", at: "n[9-16]", within: 30s, after: 100s}
    - {views: agree, within: 15s, after: 150s}
    - {members: "== 14", at: all, within: 15s, after: 150s}
    - {members: "== 14", at: all, within: 1s, after: 218s}
  sometimes: [forgotten]
