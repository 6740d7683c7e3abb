# A node leaves during a network partition, and only its own part can hear it. Then the network heals.
#
# Why this exists: in some systems a member that leaves while others are unreachable stays "exiting" for ever (akka.net
# #4849), or the part that missed the leave revives it when the two parts meet. Here the node must end in bounded time, its
# own part sees it as left, and after the merge no member may see it as alive again.
format: 1
name: leave-during-partition
about: A leave that half of the cluster cannot hear ends the node in time and is never undone.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 12}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, split: [["n[1-6]"], ["n[7-12]"]]}
  # Before the other part declares it dead.
  - {at: 31s, leave: n3}
  # After the other part has declared it dead.
  - {at: 70s, leave: n4}
  - {at: 90s, heal: all}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
  never:
    - {member: n3, is: dead, at: "n[1-6]"}
    - {member: n4, is: dead, at: "n[1-6]"}
    - {member: n3, is: alive, from: 65s}
    - {member: n4, is: alive, at: "n[1-6]", from: 76s}
    - {member: n4, is: alive, from: 110s}
    - {member: ["n[1-2]", "n[5-12]"], is: dead, from: 106s}
  eventually:
    - {member: n3, is: left, at: "n[1-6]", within: 5s, after: 31s}
    - {member: n4, is: left, at: "n[1-6]", within: 5s, after: 70s}
    - {members: 10, at: all, within: 15s, after: 90s}
    - {views: agree, within: 15s, after: 90s}
