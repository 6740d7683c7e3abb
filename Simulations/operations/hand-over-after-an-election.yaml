# Two nodes cannot reach each other for a while, so that their groups elect the third one. Then that one goes into
# maintenance.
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
  - {at: 130s, direct: {maintenance: n3, lasts: 100s}}
expect:
  eventually:
    - {leads: "== 0", at: n3, within: 15s, after: 130s}
