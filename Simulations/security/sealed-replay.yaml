# The datagrams of a fifth of the members are recorded and arrive again: at once, and after a minute, when one of these
# members is dead and another has restarted. Meanwhile datagrams arrive twice, and some have flipped bits.
#
# Why this exists: memberlist and Serf explicitly exclude replays from their threat model, so an old packet with a valid
# seal is as good as a new one there. Here a replay window drops packets that were seen before, a challenge keeps out
# packets of a former life, and the authentication tag detects changes. All of this is counted, and the only dropped packets
# are copies and damaged ones.
format: 1
name: sealed-replay
about: Recorded packets, copies and flipped bits are stopped by the secure channel, whatever has happened to their senders.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 20s, until: 170s}
nodes: {count: 15}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, for: 110s, duplicate: 10%}
  - {at: 25s, for: 110s, corrupt: 2%}
  - {at: 25s, for: 60s, replay: {from: n1, share: 100%, after: 100ms}}
  - {at: 25s, for: 60s, replay: {from: n2, share: 100%, after: 60s}}
  - {at: 25s, for: 60s, replay: {from: n3, share: 100%, after: 60s}}
  - {at: 50s, crash: n2}
  - {at: 55s, for: 1s, crash: n3}
  # A restarted member has no replay window, and still accepts no packets that were recorded before.
  - {at: 70s, for: 1s, crash: n5}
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
    - {member: [n3, n5], is: dead}
    - {member: n2, is: alive, from: 80s}
  eventually:
    - {member: n2, is: dead, at: healthy, within: 30s, after: 50s}
    - {member: [n3, n5], is: alive, at: all, within: 5s, after: 71s}
    - {views: agree, within: 10s, after: 160s}
  sometimes: [duplicate]
  measure:
    false_deaths: "== 0"
    dropped_replay: ">= 500"
    dropped_auth: ">= 50"
    dropped_pending_expired: ">= 1"
    challenges: ">= 1"
