# A node is alone. A second one joins, then a third. They crash one by one until the first is alone again, and then come
# back.
#
# Why this exists: formulas with a logarithm of the cluster size, helpers for indirect probes, and confirmations by other
# members are designed for large clusters. With one member there is none to probe. With two there is no helper. With three
# there is only one, and it may be the one that died. Detection has to work anyway, and must not take longer because it
# waits for accusers that do not exist.
format: 1
name: smallest-clusters
about: Clusters of one, two and three members detect deaths and accept members again without helpers or confirmations.
seeds: {count: 20, first: 1}
run: {warmup: 5s, until: 200s}
nodes: {count: 1}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 10s, join: 1}
  - {at: 30s, join: 1}
  - {at: 50s, crash: n3}
  - {at: 80s, crash: n2}
  - {at: 120s, restart: n3}
  - {at: 140s, restart: n2}
  - {at: 160s, crash: "n[2-3]"}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - nothing-to-itself
    - events-match-views
    - time-advances
  never:
    - {member: healthy, is: suspect}
    - {member: n2, is: suspect, to: 80s}
    - {member: n3, is: suspect, to: 50s}
  eventually:
    - {members: 1, at: n1, within: 1s, after: 5s}
    - {members: 2, at: "n[1-2]", within: 3s, after: 10s}
    - {members: 3, at: "n[1-3]", within: 3s, after: 30s}
    - {member: n3, is: dead, at: "n[1-2]", within: 15s, after: 50s}
    - {member: n2, is: dead, at: n1, within: 15s, after: 80s}
    - {members: 2, at: [n1, n3], within: 5s, after: 120s}
    - {members: 3, at: all, within: 5s, after: 140s}
    - {members: 1, at: n1, within: 25s, after: 160s}
  measure:
    all_know: "< 25s"
