# Six of forty-eight members crash one after the other, and every member knows of each crash within seven and a half
# seconds.
#
# Why this exists: probes are partly random, so now and then no member probes a dead one for five seconds. Then three others
# must fail to reach it, again at random, before the suspicion can end early. And the last member that learns of the
# suspicion starts its own timeout. Each delay alone is rare, but a cluster with a crash every week has one of them every
# month.
format: 1
name: crash-known-soon
about: Every crash is noticed within three seconds, and all members know of it soon afterwards.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 110s}
nodes: {count: 48}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: random(1)}
  - {at: 35s, crash: random(1)}
  - {at: 50s, crash: random(1)}
  - {at: 65s, crash: random(1)}
  - {at: 80s, crash: random(1)}
  - {at: 95s, crash: random(1)}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - death-after-suspicion
    - timers-current
    - events-match-views
    - datagram-fits-mtu
    - traffic-bounded
  never:
    - {member: healthy, is: suspect}
  eventually:
    - {members: 42, at: all, within: 10s, after: 95s}
  measure:
    first_suspected: "< 3200ms"
    detect: "< 6700ms"
    all_know: "< 7500ms"
    infection: "< 200ms"
