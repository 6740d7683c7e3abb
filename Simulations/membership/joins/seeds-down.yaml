# Three of the four configured seeds have crashed. One member restarts and a new one joins, each with one
# seed left that answers. Then that seed crashes as well, and a member restarts without any live seed.
#
# Why this exists: if nodes can join only through seeds, the cluster is closed while these are down, and nodes that lost
# contact to all others stayed alone. Here one seed that answers is enough, and the dead ones cost no time. If none is left,
# live members still contact dead ones now and then, so they find a restarted member.
format: 1
name: seeds-down
about: One live seed is enough to join within seconds. Without any, the other members find a restarted one.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 10, join: {via: ["n[1-3]", n8]}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, crash: "n[1-3]"}
  - {at: 31s, crash: n7}
  - {at: 60s, restart: n7}
  - {at: 65s, join: 1}
  - {at: 70s, crash: n8}
  - {at: 71s, crash: n7}
  - {at: 100s, restart: n7}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
  eventually:
    - {member: n7, is: alive, at: all, within: 5s, after: 60s}
    - {members: 8, at: [n7, n11], within: 5s, after: 65s}
    - {member: n11, is: alive, at: all, within: 5s, after: 65s}
    - {member: n7, is: alive, at: all, within: 30s, after: 100s}
    - {views: agree, within: 30s, after: 100s}
