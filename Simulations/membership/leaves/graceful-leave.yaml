# A node leaves the cluster and ends.
#
# Why this exists: a shutdown that looks like a failure starts a useless recovery. Every deployment stops every node once.
# If the leave gets lost, or a late suspicion turns `left` into `dead`, each rolling upgrade causes alarms and moves data.
format: 1
name: graceful-leave
about: When a node leaves, all members see it as left, and none as suspect or dead.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 60s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, leave: n3}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - events-match-views
    - datagram-fits-mtu
  never:
    - {member: all, is: suspect}
    - {member: all, is: dead}
  eventually:
    - {member: n3, is: left, at: all, within: 5s, after: 20s}
    - {views: agree, within: 5s, after: 21s}
