# Two sites were set up by different people, so the seeds in each configuration are nodes of the same site. One node also
# knows a seed of the other site, but the link between the sites is down when it starts.
#
# Why this exists: if a node contacted its seeds only until one of them answers, it would stay in its half for ever, and
# there would be two separate clusters. So seeds that are not in the member list are contacted again and again, at a low
# rate.
format: 1
name: islands
about: Two halves that know only their own seeds become one cluster through a single node.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 200s}
nodes:
  count: 12
  own:
    "n[1-6]": {seeds: [n1, n2]}
    "n[7-12]": {seeds: [n7, n8]}
    n4: {seeds: [n1, n8]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}, loss: 2%}
timeline:
  - {at: 0s, for: 20s, cut: "n[1-6] <-> n[7-12]"}
expect:
  never:
    - {member: all, is: dead}
  eventually:
    - {members: 6, at: all, within: 10s, after: 0s}
    - {members: 12, at: all, within: 100s, after: 20s}
