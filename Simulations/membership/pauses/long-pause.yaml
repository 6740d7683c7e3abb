# One of sixteen members pauses for thirty seconds, as when a virtual machine is migrated, in a debugger, or after SIGSTOP.
# When the pause begins it suspects four others, which refute a moment later. Its inbox holds only two datagrams.
#
# Why this exists: when it wakes up, all of its timers are overdue, and every ack that it waited for is in its inbox or
# lost. A member that acts on its timers first declares the whole cluster dead and tells the others. The others were right
# to declare it dead. It has to notice that it was the one that was away, keep all members in its own list, and be back
# within seconds.
format: 1
name: long-pause
about: A member that pauses for half a minute declares no other member dead, and is back at once.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 16, inbox: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 27900ms, for: 2100ms, pause: "n[2-5]"}
  - {at: 29900ms, for: 30s, pause: n7}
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
    - {member: "n[2-5]", is: dead}
    - {member: all, is: dead, at: n7}
    - {member: healthy, is: suspect, at: healthy, longer_than: 3s}
    - {member: healthy, is: suspect, at: n7, longer_than: 5s}
    - {member: n7, is: dead, at: all, from: 70s}
    - {local_health: ">= 7", at: healthy}
  eventually:
    - {local_health: ">= 2", at: n7, within: 1s, after: 59900ms}
    # In the worst case its periods take 9, 8, ... 2 seconds.
    - {local_health: "== 0", at: all, within: 46s, after: quiet}
    - {member: n7, is: dead, at: healthy, within: 25s, after: 30s}
    - {views: agree, within: 8s, after: quiet}
  measure:
    messages_peak: "<= 200"
  counts:
    - {member: healthy, removed: "== 0", at: all}
  sometimes: [rejoin-after-death]
