# All four seeds are gone for good. Then members restart that knew other members before.
#
# Why this exists: the addresses in a configuration file get old. Their machines are replaced one by one until none is left,
# and the next member that restarts is alone (Consul's retry_join with dead addresses). Until the others contact it at
# random as one of the dead, half a minute or more passes. So a member saves the addresses of its peers, and contacts them
# if no seed answers.
format: 1
name: remembered-peers
about: If every seed is gone, a member that restarts is back within five periods through the peers that it knew.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 16, join: {via: "n[1-4]"}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, crash: "n[1-4]"}
  - {at: 60s, crash: n7}
  - {at: 90s, restart: n7}
  - {at: 100s, crash: "n[9-10]"}
  - {at: 120s, restart: "n[9-10]"}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
  eventually:
    - {member: n7, is: alive, at: healthy, within: 5s, after: 90s}
    - {members: "== 12", at: n7, within: 5s, after: 90s}
    - {member: "n[9-10]", is: alive, at: healthy, within: 5s, after: 120s}
    - {views: agree, within: 10s, after: 120s}
