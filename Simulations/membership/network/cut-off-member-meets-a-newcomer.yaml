# One of eight members is cut off for two minutes. The first member that it hears again has just restarted, and knows
# nobody.
#
# Why this exists: that one's list settles no doubt, so the member has to ask the others itself.
format: 1
name: cut-off-member-meets-a-newcomer
about: A list stays stale until every member that was given up during a cut-off has been checked.
seeds: {count: 10, first: 1}
run: {warmup: 10s, until: 180s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 120s, cut: "n1 <-> *"}
  - {at: 130s, crash: n2}
  - {at: 140s, restart: {n2: lose}}
expect:
  always: [current-lists-complete, members-kept]
  eventually:
    - {views: agree, within: 20s, after: 140s}
