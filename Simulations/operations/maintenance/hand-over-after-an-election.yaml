# One link fails for a while, and then another one. The groups elect the node that reaches both others, so in some groups
# two members are voted out. Then the third one goes into maintenance.
#
# Why this exists: members that were voted out were not to lead for ten minutes. So the hand-over waited for as long, and a
# roll with it.
format: 1
name: hand-over-after-an-election
about: A node hands over also to members that were voted out.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: q1, partitions: 1, replicas: 3}
  - {name: q2, partitions: 1, replicas: 3}
  - {name: q3, partitions: 1, replicas: 3}
  - {name: q4, partitions: 1, replicas: 3}
  - {name: q5, partitions: 1, replicas: 3}
  - {name: q6, partitions: 1, replicas: 3}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 40s, cut: "n1 <-> n2"}
  - {at: 110s, for: 40s, cut: "n1 <-> n3"}
  - {at: 170s, direct: {maintenance: n2, lasts: 80s}}
expect:
  eventually:
    - {leads: "== 0", at: n2, within: 15s, after: 170s}
