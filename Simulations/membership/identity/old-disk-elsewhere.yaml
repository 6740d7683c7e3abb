# A host is reinstalled and keeps its name and address. Later its old disk starts in another machine.
#
# Why this exists: a node at the address of a dead member is the same host with a new identity, so the old member is removed
# at once. The reverse must not happen: the running host must not be declared dead because its old disk appears elsewhere.
format: 1
name: old-disk-elsewhere
about: A reinstalled host stays a member when its old disk is started at another address.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 60s}
nodes: {count: 6}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, crash: n3}
  - {at: 16s, restart: {n3: new-id}}
  - {at: 35s, move: n3}
expect:
  always: [incarnation-monotonic, death-after-suspicion]
  never:
    - {member: n7, is: dead, at: healthy}
  eventually:
    - {member: n7, is: alive, at: healthy, within: 2s, after: 16s}
