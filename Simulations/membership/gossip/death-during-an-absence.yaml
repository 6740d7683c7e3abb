# One of eight members crashes while another is paused. Later a second one crashes while a third is cut off.
#
# Why this exists: gossip has long stopped telling of the death when the absent member returns. Its list still has the dead one
# as alive, and nobody will confirm its suspicion. Until it has caught up, it must not give that list to a load balancer.
format: 1
name: death-during-an-absence
about: A member that returns learns of a death within seconds, and its list is stale until then.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 180s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 30s, pause: n5}
  - {at: 32s, crash: n3}
  - {at: 120s, for: 20s, cut: "n6 <-> *"}
  - {at: 121s, crash: n4}
expect:
  always:
    - no-resurrection
    - timers-current
    - events-match-views
    - current-lists-complete
  never:
    - {member: healthy, is: dead, at: healthy}
  eventually:
    - {member: n3, is: dead, at: n5, within: 5s, after: 60s}
    - {member: n4, is: dead, at: n6, within: 8s, after: 140s}
    - {views: agree, within: 10s, after: quiet}
