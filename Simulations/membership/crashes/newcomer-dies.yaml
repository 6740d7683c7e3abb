# Four nodes join a cluster of thirty-two, ten seconds after its start. Five seconds later all four crash.
#
# Why this exists: each member probes the others in rounds. If a round used the member list from its beginning, new members
# would be left out, here for half a minute. All members began their rounds at the same time, so only the neighbour of a new
# member could notice the crash.
format: 1
name: newcomer-dies
about: A member that has just joined is probed as often as all others.
seeds: {count: 20, first: 1}
run: {warmup: 5s, until: 45s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 10s, join: 4}
  - {at: 15s, crash: "n[33-36]"}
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
  eventually:
    - {members: 36, at: all, within: 3s, after: 10s}
    - {member: "n[33-36]", is: dead, at: all, within: 18s, after: 15s}
  measure:
    first_suspected: "< 10s"
    first_suspected_mean: "< 4s"
