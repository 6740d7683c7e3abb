# Every tenth datagram arrives twice, and some arrive five seconds late. The datagrams of a fifth of the nodes are captured
# and arrive again a minute later, when one of these nodes is dead and another one has restarted.
#
# Why this exists: networks repeat and reorder datagrams, and so do attackers. An old ack that counts for a later probe
# hides a death. An old claim that is believed revives dead members or kills live ones. This is why acks name their probe. A
# secure channel would drop such copies, but here the simulated network delivers them to the core. Views must not change
# even so.
format: 1
name: duplicate-reorder-replay
about: Duplicates, datagrams that are five seconds late, and replays after a minute change no view.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 15}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, for: 110s, duplicate: 10%}
  - {at: 25s, for: 110s, reorder: {rate: 1%, by: 5s}}
  - {at: 25s, for: 60s, replay: {from: "n[1-3]", share: 100%, after: 60s}}
  - {at: 50s, crash: n2}
  - {at: 55s, for: 1s, crash: n3}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - accusers-original
    - events-match-views
    - datagrams-conserved
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
    - {member: n3, is: dead}
    - {member: n2, is: alive, from: 80s}
  eventually:
    - {member: n2, is: dead, at: healthy, within: 30s, after: 50s}
    - {member: n3, is: alive, at: all, within: 5s, after: 56s}
    - {views: agree, within: 10s, after: 140s}
  sometimes: [duplicate, suspicion]
  measure:
    false_deaths: "== 0"
