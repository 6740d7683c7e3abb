# Four of forty members pause at the same time, for 2.9 seconds out of every nine, for two minutes.
#
# Why this exists: the pauses of a garbage collector are shorter than the shortest suspicion timeout. Still they kill nodes
# if a suspicion cannot be refuted in the remaining time. They also kill healthy peers, if the timers of the paused node
# fire before it has read its inbox (Cassandra). Here no member may be declared dead, paused or not. The shortest suspicion
# timeout for forty members is 2 * log10(40) = 3.2 s, and the first suspicion begins one second into the pause. So a
# refutation has little more than a second to reach all members, and gossip on probes alone would be too slow. A paused
# member notices its pause by its local health, which recovers after eight probes.
format: 1
name: collector-pauses
about: Pauses that are shorter than a suspicion timeout cause no deaths.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 40}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 120s, pause: {nodes: "n[1-4]", blocked: 2900ms, open: 6s}}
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
    - {member: all, is: dead}
    - {member: healthy, is: suspect, at: healthy, longer_than: 5s}
    - {local_health: ">= 3", at: healthy}
  eventually:
    - {views: agree, within: 10s, after: quiet}
    - {suspects: "<= 0", within: 10s, after: quiet}
    - {local_health: ">= 2", at: "n[1-4]", within: 4s, after: 33s}
    # In the worst case its periods take 9, 8, ... 2 seconds.
    - {local_health: "== 0", at: all, within: 46s, after: quiet}
  sometimes: [suspicion, refutation]
  measure:
    false_deaths: "== 0"
    healthy_false_suspicions: "== 0"
    suspects_peak: "<= 4"
