# One of twelve members is cut off for three minutes. Meanwhile the seeds through which it once joined crash for good.
#
# Why this exists: members got lost for ever where returning only works as long as the seed exists (foca #15, ringpop,
# Habitat's permanent members). A node that was a member knows more addresses than its configured seeds. It has to use them
# to come back without an operator.
format: 1
name: isolated-node-seeds-gone
about: A member that was cut off comes back although all of its seeds are gone.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 260s}
nodes: 
  count: 12
  join: {via: [n1, n2]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, cut: "n9 <-> *"}
  - {at: 60s, crash: [n1, n2]}
  - {at: 210s, heal: all}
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
    - {member: healthy, is: dead, at: healthy}
    - {member: healthy, is: suspect, at: healthy, longer_than: 3s}
    - {member: crashed, is: alive, at: all, from: 225s}
    - {member: healthy, is: dead, at: all, from: 225s}
  eventually:
    - {member: n9, is: dead, at: healthy, within: 40s, after: 30s}
    - {views: agree, among: all, within: 15s, after: 210s}
    - {member: n9, is: alive, at: healthy, within: 15s, after: 210s}
