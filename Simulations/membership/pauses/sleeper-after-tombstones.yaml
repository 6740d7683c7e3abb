# As in `sleeper-with-old-list`, but dead members are forgotten after ten seconds. When the sleeper wakes up, no other
# member remembers them.
#
# Why this exists: without a tombstone, an old entry looks like a new member (foca #31, chitchat #161). So unknown members
# from another member's list have to answer a message before they are accepted. The eight dead ones do not, and stay out.
format: 1
name: sleeper-after-tombstones
about: A member that was paused until the others had forgotten the dead cannot bring these back.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 24, config: {retention: 10s}}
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
    - {member: "n[17-24]", is: alive, at: n1, from: 250s}
    - {member: healthy, is: suspect, at: all, from: 80s}
  eventually:
    - {members: "== 15", at: "n[2-16]", within: 40s, after: 40s}
    # The others cannot tell the sleeper. Its own probes have to find each of the eight, and its local health slows them down.
    - {views: agree, within: 160s, after: 90s}
    - {members: "== 16", at: all, within: 160s, after: 90s}
  counts:
    - {member: "n[17-24]", removed: "== 1", at: "n[2-16]"}
    - {member: "n[17-24]", joined: "== 0", at: "n[2-16]"}
  sometimes: [forgotten, comparison, page]
