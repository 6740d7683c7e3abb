# A member loses its name to an older one, and later gets it back. Both times it hears nothing for three seconds.
#
# Why this exists: the gossip about either event is over by then. The member has to learn both from the answers to its own packets.
format: 1
name: namesake-misses-gossip
about: A member that misses the gossip about its name still learns of the conflict and of its end.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 130s}
nodes: {count: 6}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, for: 55s, pause: n3}
  - {at: 35s, namesake: n3}
  - {at: 70s, for: 3s, cut: "* -> n7"}
  - {at: 100s, for: 3s, cut: "* -> n7"}
  - {at: 100s, leave: n3}
expect:
  always: [incarnation-monotonic, self-never-accused, events-match-views, traffic-bounded]
  eventually:
    - {says: its name is taken, at: n7, within: 8s, after: 70s}
    - {says: its name is taken, at: n7, within: 1s, after: 98s}
    - {says: its name is its own, at: n7, within: 20s, after: 100s}
    # Gossip may miss a member. That member then learns of n7 by anti-entropy, a few periods later.
    - {member: n7, is: alive, at: [n1, n2, n4, n5, n6], within: 7s, after: 103s}
  sometimes: [name-conflict]
