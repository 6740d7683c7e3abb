# One of twenty-four members is paused while eight others crash and are declared dead. Then it wakes up, with all of them
# alive in its list.
#
# Why this exists: most outdated lists belong to members that were away. The sleeper sees the eight as alive. If its claims
# counted, they would be alive for all members again (foca #32, chitchat #155), and a recovery that has begun would be
# undone. Instead the sleeper has to learn of the deaths, from the first member that it contacts.
format: 1
name: sleeper-with-old-list
about: A member that was paused during eight deaths revives none of the dead, and learns of the deaths within seconds.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 24}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 60s, pause: n1}
  - {at: 40s, crash: "n[17-24]"}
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
    - {member: healthy, is: dead}
    - {member: "n[17-24]", is: alive, at: "n[2-16]", from: 80s}
    - {member: "n[17-24]", is: suspect, at: "n[2-16]", from: 80s}
    - {member: "n[17-24]", is: alive, at: n1, from: 93s}
    - {member: healthy, is: suspect, at: all, from: 80s}
  eventually:
    - {member: "n[17-24]", is: dead, at: "n[2-16]", within: 40s, after: 40s}
    # It suspects them at once. A list only starts suspicions, so the longest timeout, 6 * 2 * log10(24), has to expire.
    - {member: "n[17-24]", is: suspect, at: n1, within: 3s, after: 90s}
    - {member: "n[17-24]", is: dead, at: n1, within: 20s, after: 90s}
    - {views: agree, within: 20s, after: 90s}
