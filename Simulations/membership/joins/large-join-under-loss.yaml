# Five new members join a hundred others at once, and every tenth datagram is lost.
#
# Why this exists: the member list grows with the cluster and at some size no longer fits into a datagram (quickwit #6653;
# chitchat's datagrams of 65,507 bytes). If it is sent in one piece, it is lost with any of its fragments. If it is
# requested from the beginning each time, it never arrives. Here it comes in pages that each fit into a datagram. A hundred
# members take several, and a new member requests again only the pages that it lacks.
format: 1
name: large-join-under-loss
about: New members get a list of a hundred members in datagrams that fit, although every tenth datagram is lost.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 16s}
nodes: {count: 100, join: {via: n1, over: 500ms}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 6s, for: 9s, loss: 10%}
  - {at: 7s, join: 5}
expect:
  always:
    - datagram-fits-mtu
    - datagrams-conserved
    - events-match-views
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
  eventually:
    - {members: 105, at: "n[101-105]", within: 3s, after: 7s}
    - {members: 105, at: all, within: 3s, after: 7s}
  sometimes: [page, loss]
