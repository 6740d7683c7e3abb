# An attacker controls n2 and has all of its keys, so it is a member that an operator has admitted. It claims that others
# have left, that one has moved to the address of another one, and that members were removed.
#
# Why this exists: members pass on claims about others, and a single false claim removed a member from all other lists for
# seconds. If the sender of a packet is certain, claims about a member's address and leave count only from that member
# itself. A real leave is accepted at once.
format: 1
name: stolen-member
about: An admitted member that lies cannot make others look as if they had left or moved.
seeds: {count: 20, first: 1}
run: {sealed: true, identities: signed, warmup: 15s, until: 120s}
nodes: {count: 12}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, inject: {into: all, from: n2, claim: {member: n6, is: left, incarnation: +1}}}
  - {at: 32s, inject: {into: "n[3-5]", from: n2, claim: {member: "n[6-9]", is: left, incarnation: +0}}}
  - {at: 50s, inject: {into: "n[3-5]", from: n2, claim: {member: n6, is: alive, incarnation: +16777216, at: n8}}}
  - {at: 52s, inject: {into: "n[3-5]", from: n2, claim: {member: n7, is: alive, incarnation: +1, at: n8}}}
  - {at: 80s, leave: n10}
  - {at: 90s, crash: n11}
  - {at: 105s, inject: {into: "n[3-5]", from: n2, claim: {member: n11, is: alive, incarnation: +1}}}
expect:
  always: [no-resurrection, events-match-views, datagrams-conserved]
  never:
    - {member: "n[1-9]", is: left, at: "n[1-9]"}
    - {member: "n[1-9]", is: suspect, at: "n[1-9]"}
    - {member: n10, is: suspect, at: "n[1-9]"}
    - {member: n11, is: alive, at: "n[1-9]", from: 105s}
  eventually:
    - {member: n10, is: left, at: "n[1-9]", within: 1s, after: 80s}
    - {member: n11, is: dead, at: "n[1-9]", within: 14s, after: 90s}
  counts:
    - {member: all, updated: "== 0", at: "n[1-9]"}
