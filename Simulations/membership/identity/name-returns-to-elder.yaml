# A host is suspended and declared dead, and an operator starts a new one with its name. Then the first one wakes up. Later
# the operator removes it.
#
# Why this exists: the others drop the younger member, and send it no gossip any more. They still answer its probes. So it
# took itself for a healthy member, although no other member listed it. And it can miss the end of the conflict in the same way.
format: 1
name: name-returns-to-elder
about: A member that loses its name to an older one knows it, and knows when the name is its own again.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 130s}
nodes: {count: 6}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, for: 55s, pause: n3}
  - {at: 35s, namesake: n3}
  - {at: 100s, leave: n3}
expect:
  always: [incarnation-monotonic, self-never-accused, events-match-views, traffic-bounded]
  eventually:
    - {says: its name is taken, at: n7, within: 8s, after: 70s}
    - {says: its name is taken, at: n7, within: 1s, after: 98s}
    - {says: its name is its own, at: n7, within: 20s, after: 100s}
    # Gossip may miss a member. That member then learns of n7 by anti-entropy, a few periods later.
    - {member: n7, is: alive, at: [n1, n2, n4, n5, n6], within: 7s, after: 100s}
  sometimes: [name-conflict]
