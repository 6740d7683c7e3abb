# Five members run for an hour and a half, many times as long as tombstones are kept. One of them is wrongly accused now and
# then. Another one restarts twice, once with its wall clock set back by two years.
#
# Why this exists: problems that need a long time are found in production. Timers are not armed again, incarnations pile up,
# tombstones are removed never or too early, and restarted nodes are rejected because their former life lasted too long
# (Cassandra and Scylla, after a year of uptime). Counters that wrap are not covered: sequence numbers have 32 bits and are
# only compared for equality.
format: 1
name: long-uptime
about: After a long time the cluster is as fast as in its first minute, and restarted nodes are accepted at once.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 90m}
nodes: {count: 5, config: {retention: 2m}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5m, for: 20s, pause: n2}
  # Too short for a death, long enough for an accusation.
  - {at: 10m, for: 3500ms, pause: n2}
  - {at: 15m, for: 20s, pause: n2}
  - {at: 20m, for: 3500ms, pause: n2}
  - {at: 25m, for: 3500ms, pause: n2}
  - {at: 30m, for: 5m, crash: n3}
  - {at: 40m, for: 3500ms, pause: n2}
  - {at: 45m, for: 20s, pause: n2}
  - {at: 50m, for: 3500ms, pause: n2}
  - {at: 59m, clock: {n3: {back: 2y}}}
  - {at: 60m, for: 5m, crash: n3}
  - {at: 75m, for: 20s, pause: n2}
  - {at: 85m, crash: n4}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - memory-bounded
    - time-advances
  never:
    - {member: healthy, is: suspect}
  eventually:
    - {member: n2, is: alive, at: all, within: 20s, after: 4520s}
    - {member: n3, is: alive, at: all, within: 5s, after: 35m}
    - {member: n3, is: alive, at: all, within: 5s, after: 65m}
    - {member: n4, is: dead, at: all, within: 20s, after: 85m}
    - {views: agree, within: 20s, after: 85m}
  sometimes: [suspicion, refutation, forgotten]
  measure:
    messages_per_node_second: [">= 1.9", "<= 2.2"]
