# A machine is cloned with its disk, and the copy gets its own name and address.
#
# Why this exists: the state directory is on the disk, so both nodes have the same identity. If the later start won, the
# copy would end the original node, and groups would lose a healthy voter (elastic #21405, #32904). So while the original
# answers, the copy is rejected and stops sending. If the original is down, the new node is not a copy: the same node was
# renamed and has moved.
format: 1
name: cloned-node
about: A copy of a running node is rejected, and a node that was renamed and moved is accepted.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 120s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}, loss: 5%}
timeline:
  - {at: 20s, clone: n4}
  - {at: 60s, crash: n5}
  - {at: 61s, clone: n5}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
    - {member: n4, is: dead, at: healthy}
  eventually:
    - {superseded: n9, within: 3s, after: 20s}
    - {member: n4, is: alive, at: healthy, within: 1s, after: 55s}
    # The copy of the node that is down.
    - {member: n5, is: alive, at: healthy, within: 10s, after: 62s}
    - {members: "== 8", at: healthy, within: 1s, after: 118s}
  counts:
    - {member: n4, updated: "== 0", at: healthy, from: 20s}
    - {member: n5, joined: "<= 1", at: healthy, from: 60s}
