# A node crashes and is back with the same identity before it is declared dead. Then it crashes again, is declared dead by
# all members, and comes back again.
#
# Why this exists: old gossip libraries have their worst problems with restarted members. Peers that know a higher
# incarnation from the former life reject the node until an operator intervenes (Cassandra and Scylla rejected restarted
# nodes after a year of uptime). And a suspicion of the former life that is still in flight kills the new one. Here the boot
# epoch outranks all earlier claims. So the restarted node is accepted at once, and old claims do not affect it.
format: 1
name: restart-same-id
about: A restarted node is accepted at once under its old identity, whether it was declared dead or not.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 90s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: n4}
  - {at: 21500ms, restart: n4}
  - {at: 40s, crash: n4}
  - {at: 70s, restart: {n4: lose}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
  never:
    - {member: healthy, is: suspect}
    - {member: n4, is: dead, to: 40s}
    - {member: n4, is: dead, from: 75s}
  eventually:
    - {member: n4, is: alive, at: all, within: 5s, after: 21500ms}
    - {views: agree, within: 5s, after: 22s}
    - {member: n4, is: dead, at: all, within: 20s, after: 40s}
    - {views: agree, within: 5s, after: 70s}
