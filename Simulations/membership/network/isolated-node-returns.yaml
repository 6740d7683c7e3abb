# One of sixteen members is cut off from all others for three minutes, in both directions.
#
# Why this exists: a node that was cut off declares all others dead. In most implementations it then stays alone for ever
# (foca, swift-cluster-membership), or comes back with a list of deaths that the whole healthy cluster has to refute. Here
# it keeps its verdicts to itself, and checks them again.
format: 1
name: isolated-node-returns
about: A node that was cut off is back within seconds, and the others do not suspect each other because of it.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, cut: "n9 <-> *"}
  - {at: 210s, heal: all}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - members-kept
    - current-lists-complete
    - datagram-fits-mtu
  never:
    - {member: healthy, is: dead, at: healthy}
    - {member: healthy, is: suspect, at: healthy, longer_than: 3s}
    - {member: all, is: dead, at: all, from: 225s}
  counts:
    - {member: healthy, suspected: "== 0", at: healthy}
  eventually:
    - {member: n9, is: dead, at: healthy, within: 40s, after: 30s}
    - {views: agree, among: all, within: 15s, after: 210s}
