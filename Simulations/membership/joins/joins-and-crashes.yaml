# Thirty nodes join a cluster of forty within five seconds, while twelve of the old ones crash one after the other.
#
# Why this exists: members with different views place the same data on different nodes. Databases that let nodes join and
# leave at the same time have lost ranges in this way (CASSANDRA-9667, CASSANDRA-11740), and finally allowed only one change
# at a time. Here everything may happen at once. Some seconds later all members have the same list, and their digests show
# it.
format: 1
name: joins-and-crashes
about: After thirty joins and twelve crashes in five seconds, all members agree on one list within seconds of the last detection.
seeds: {count: 10, first: 1}
run: {warmup: 10s, until: 50s}
nodes: {count: 40, join: {via: ["n[1-15]"]}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, join: 6}
  - {at: 15500ms, crash: random(3)}
  - {at: 16s, join: 6}
  - {at: 16500ms, crash: random(3)}
  - {at: 17s, join: 6}
  - {at: 17500ms, crash: random(3)}
  - {at: 18s, join: 6}
  - {at: 18500ms, crash: random(3)}
  - {at: 19s, join: 6}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
  never:
    - {member: healthy, is: dead}
  eventually:
    - {members: 58, at: all, within: 26s, after: 19s}
    - {views: agree, within: 26s, after: 19s}
