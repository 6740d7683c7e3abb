# Ten of twenty members crash at the same moment.
#
# Why this exists: each failed probe makes a member probe more slowly, in case the fault is its own. Members that stayed slow
# took up to forty seconds to find the last death, although others had confirmed the earlier ones.
format: 1
name: half-crashes
about: Deaths that others confirm do not slow down the search for further ones.
seeds: {count: 40, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 20}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, crash: "n[11-20]"}
expect:
  never:
    - {member: "n[1-10]", is: dead, at: "n[1-10]"}
  eventually:
    - {member: "n[11-20]", is: dead, at: "n[1-10]", within: 40s, after: 30s}
    - {local_health: "<= 3", at: "n[1-10]", within: 1s, after: 54s}
  measure:
    all_know: "< 28s"
    all_know_p50: "< 16s"
