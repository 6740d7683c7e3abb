# A second process starts with the identity of a running one, at another address, as after a disk was copied.
#
# Why this exists: two processes with one identity refute each other for ever. Each answers the accusations against the
# other one, and the address of the member keeps changing. A process that learns of another start must not answer for it
# (foca #34, serf #336). So the newer process is the member, and the older one stops sending.
format: 1
name: twin-process
about: Of two processes with one identity the newer one is the member, and no other member is affected.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 90s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, twin: n4}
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
    - {member: healthy, is: dead}
    - {member: "n[1-3]", is: suspect}
    - {member: "n[5-8]", is: suspect}
    - {member: n4, is: dead, at: healthy}
    - {member: n4, is: suspect, at: healthy, from: 30s}
  eventually:
    - {member: n4, is: alive, at: healthy, within: 1s, after: 30s}
    - {members: "== 8", at: n9, within: 5s, after: 20s}
    - {members: "== 8", at: healthy, within: 1s, after: 88s}
    - {suspects: "<= 0", within: 1s, after: 88s}
  counts:
    # One change to the newer process, and none back.
    - {member: n4, updated: "== 1", at: healthy, from: 20s}
