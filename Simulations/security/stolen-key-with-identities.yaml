# The cluster's key is stolen, and the thief uses it in several ways. The thief joins as a new member, and starts as n4, to
# make the real n4 give way. The thief accuses members in the name of others, announces the leave of a member and claims
# another address for it, and takes the place of a node that is switched off. But the members have identities.
#
# Why this exists: the key is on every host, in backups and in the secrets of orchestrators. Until it is rotated, a thief
# could pass for any member. If each member also has a key of its own, the cluster's key is not enough to impersonate, move
# or remove one.
format: 1
name: stolen-key-with-identities
about: With the cluster's key but no member's own key, a thief changes nothing.
seeds: {count: 10, first: 1}
run: {sealed: true, identities: signed, warmup: 15s, until: 150s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, stranger: {key: k1}}
  - {at: 30s, stranger: {key: k1, as: n4}}
  - {at: 45s, inject: {into: all, from: n2, key: k1, claim: {member: n6, is: dead, incarnation: +1}}}
  - {at: 46s, inject: {into: all, from: n2, key: k1, claim: {member: "n[3-8]", is: suspect, incarnation: +1}}}
  - {at: 50s, inject: {into: all, from: n6, key: k1, claim: {member: n6, is: left, incarnation: +16777216}}}
  - {at: 55s, inject: {into: all, from: n6, key: k1, claim: {member: n6, is: alive, incarnation: +16777216, at: n8}}}
  - {at: 60s, inject: {into: all, from: n2, key: k1, bytes: random(200)}}
  - {at: 80s, stranger: {key: k1, at: n3}}
expect:
  always: [no-resurrection, only-owner-raises-incarnation, self-never-accused, events-match-views, datagrams-conserved]
  never:
    - {member: ["n[1-2]", "n[4-8]"], is: suspect, at: "n[1-8]"}
    - {member: n3, is: suspect, at: "n[1-8]", to: 80s}
    - {member: "n[1-8]", is: left, at: "n[1-8]"}
    - {member: [n9, n11], is: alive, at: "n[1-8]"}
    - {member: "n[1-8]", is: alive, at: [n9, n11]}
  eventually:
    - {member: n3, is: dead, at: ["n[1-2]", "n[4-8]"], within: 20s, after: 80s}
    - {members: 7, at: ["n[1-2]", "n[4-8]"], within: 1s, after: 149s}
    - {members: 1, at: "n[9-11]", within: 1s, after: 149s}
  counts:
    - {member: all, joined: "== 0", at: "n[1-8]"}
    - {member: all, updated: "== 0", at: "n[1-8]"}
  measure:
    refused: ">= 100"
