# Hosts are reinstalled: they have the same name and address, but their identities were lost with the disks. One comes back
# at once, the other after it was declared dead.
#
# Why this exists: the new process finds its former self in the member list, and pings it at its own address for as long as
# dead members are listed. The other members do the same, in vain (swift-cluster-membership #67, quickwit #1018). And its
# name seems to be in use until the former self is declared dead. But only one process can be at an address. So the new
# process becomes the member with that name at once.
format: 1
name: reinstalled-host
about: A reinstalled host is a member at once, and its former self is not probed any more.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 90s, sealed: true}
nodes: {count: 6}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, crash: n3}
  - {at: 16s, restart: {n3: new-id}}
  - {at: 40s, crash: n5}
  - {at: 60s, restart: {n5: new-id}}
expect:
  always:
    - nothing-to-itself
    - incarnation-monotonic
    - no-resurrection
    - self-never-accused
    - events-match-views
    - traffic-bounded
  never:
    - {member: healthy, is: suspect}
    - {member: n7, is: suspect}
  eventually:
    - {member: n7, is: alive, at: healthy, within: 2s, after: 16s}
    - {members: "== 6", at: all, within: 2s, after: 16s}
    - {member: n8, is: alive, at: healthy, within: 2s, after: 60s}
    - {members: "== 6", at: all, within: 1s, after: 88s}
  measure:
    # Only packets that were already in flight.
    dropped_auth: "<= 40"
