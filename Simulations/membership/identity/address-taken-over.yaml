# A member crashes for good, and another one with another identity starts at its address.
#
# Why this exists: addresses are reused within seconds. If suspicions stick to the address, the new member is declared dead
# for a process that it never was (DAOS-12387). If the new member answers pings for the old one, the old one is never found
# dead.
format: 1
name: address-taken-over
about: The new member at an address counts as a member of its own, and the former one is found dead.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 90s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: n4}
  - {at: 23s, restart: {n4: new-id}}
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
    - {member: healthy, is: suspect}
    - {member: healthy, is: dead}
    - {member: n9, is: suspect}
    - {member: n9, is: dead}
    - {member: n4, is: alive, from: 45s}
  eventually:
    - {member: n9, is: alive, at: all, within: 25s, after: 23s}
    - {member: n4, is: dead, at: "n[1-3]", within: 25s, after: 20s}
    - {member: n4, is: dead, at: "n[5-8]", within: 25s, after: 20s}
    - {members: "== 8", at: all, within: 30s, after: 23s}
    - {views: agree, within: 30s, after: 23s}
