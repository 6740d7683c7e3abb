# A member gets another address. Later a second one moves while a third is cut off.
#
# Why this exists: containers move. If members learn the old address again from gossip, they ping the node where it no
# longer is (scylla #16886, #17199). If the address is the identity, the node is listed twice. Here the start at the new
# address is newer, so it wins everywhere. And a member that was away at that time does not bring the old address back.
format: 1
name: moved-address
about: A member that moves keeps its identity, and its old address does not come back.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 120s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, move: n4}
  - {at: 40s, for: 40s, cut: "n6 <-> *"}
  - {at: 60s, move: n5}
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
    - {member: healthy, is: dead, at: healthy}
    - {member: "n[4-5]", is: dead, at: healthy}
    - {member: "n[4-5]", is: suspect, at: healthy, longer_than: 3s}
    - {member: all, is: dead, at: all, from: 95s}
  eventually:
    - {views: agree, within: 5s, after: 20s}
    - {member: n5, is: alive, at: healthy, within: 5s, after: 60s}
    - {views: agree, among: all, within: 15s, after: 80s}
    - {members: "== 8", at: all, within: 15s, after: 80s}
    - {suspects: "<= 0", within: 1s, after: 118s}
  counts:
    - {member: n4, joined: "<= 1", at: healthy, from: 19s}
  sometimes: [rejoin-new-epoch]
