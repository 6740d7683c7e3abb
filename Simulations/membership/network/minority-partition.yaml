# Two of twenty members are cut off together for seventy seconds. Then the network heals.
#
# Why this exists: after a split into equal halves, both sides have equally many wrong deaths to undo. Here two members
# return that have declared eighteen others dead, and their claims must not count. The eighteen continue as if nothing had
# happened. The two must keep each other, and must accept all of the eighteen again.
format: 1
name: minority-partition
about: A small part that returns is accepted within seconds and harms no other member.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 20}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 70s, split: [["n[1-2]"], ["n[3-20]"]]}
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
    - {member: "n[3-20]", is: dead, at: "n[3-20]"}
    - {member: "n[3-20]", is: suspect, at: "n[3-20]", longer_than: 3s}
    - {member: all, is: dead, at: all, from: 115s}
  eventually:
    - {member: "n[1-2]", is: dead, at: "n[3-20]", within: 40s, after: 30s}
    - {views: agree, among: all, within: 15s, after: 100s}
  sometimes: [cut, rejoin-after-death]
