# An operator removes a dead member. One of the others receives nothing in the few seconds in which this update spreads.
#
# Why this exists: members compare their lists by the present members, and these agree. So a member that missed the removal
# would count on the dead one until it is forgotten, and report it to every client that asks.
format: 1
name: removal-missed
about: A member that missed the removal of a dead one learns of it later.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 160s}
nodes: {count: 6}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15s, crash: n4}
  - {at: 59s, for: 4s, cut: "* -> n6"}
  - {at: 60s, remove: n4}
expect:
  always: [no-resurrection]
  eventually:
    - {member: n4, is: left, at: all, within: 60s, after: 70s}
