# Ten of sixty-four members crash at the same moment.
#
# Why this exists: this is the death of a rack or of a hypervisor. Some detectors find one death after the other, so they
# report a series of changes over many seconds, and applications reload or rebalance after each. Others also declare members
# dead that only answer slowly, because all members contact them at once. Here each survivor must remove each of the ten
# once, and no other member.
format: 1
name: ten-crashes
about: Ten members crash at once, and every survivor removes exactly these, each once.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 60s}
nodes: {count: 64}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: "n[21-30]"}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - death-after-suspicion
    - events-match-views
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
    - {member: healthy, is: suspect, longer_than: 5s}
  eventually:
    - {member: crashed, is: dead, at: all, within: 25s, after: 20s}
    - {members: 54, at: all, within: 25s, after: 20s}
    - {views: agree, within: 25s, after: 20s}
  counts:
    - {member: "n[21-30]", removed: "== 1", at: healthy}
    - {member: healthy, removed: "== 0", at: healthy}
  measure:
    healthy_false_deaths: "== 0"
