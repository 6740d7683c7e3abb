# The cluster rotates its key while one member is cut off, one is down, and one was forgotten. These three are locked out
# with the old key, and return once they get the new one.
#
# Why this exists: a member that misses a rotation can neither send to the others nor receive from them. It must look dead
# to the others, and nothing more: the halves of the cluster must not disagree about it, and its return must not need a
# restart of any node. Operators see `unknown_key` on both sides.
format: 1
name: key-rotation-missed
about: A member that misses a rotation is out within a suspicion timeout, and back within seconds after it gets the new key.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 15s, until: 170s}
nodes: {count: 9}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 18s, for: 30s, cut: "n7 <-> *"}
  - {at: 18s, for: 30s, crash: n8}
  - {at: 20s, rotate-key: {nodes: "n[1-6]", accept: k2, every: 1s}}
  - {at: 28s, rotate-key: {nodes: "n[1-6]", promote: k2, every: 1s}}
  - {at: 36s, rotate-key: {nodes: "n[1-6]", retire: k1, every: 1s}}
  - {at: 100s, rotate-key: {nodes: "n[7-9]", accept: k2}}
  - {at: 101s, rotate-key: {nodes: "n[7-9]", promote: k2}}
  - {at: 102s, rotate-key: {nodes: "n[7-9]", retire: k1}}
expect:
  always: [no-resurrection, only-owner-raises-incarnation, self-never-accused, events-match-views, datagrams-conserved]
  never:
    - {member: "n[1-6]", is: dead, at: "n[1-6]"}
    - {member: "n[7-9]", is: alive, at: "n[1-6]", from: 60s, to: 100s}
  eventually:
    # Counted from the moment when the last of them retired the old key.
    - {member: n9, is: dead, at: "n[1-6]", within: 15s, after: 41s}
    - {members: 6, at: "n[1-6]", within: 1s, after: 60s}
    - {members: 9, at: all, within: 15s, after: 102s}
    - {views: agree, within: 15s, after: 102s}
  measure:
    dropped_unknown_key: ">= 50"
    dropped_auth: "== 0"
    # Every node that was told to take a step took it.
    missed_rotations: "== 0"
