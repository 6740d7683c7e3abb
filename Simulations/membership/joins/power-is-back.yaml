# Sixty-four members start within a hundredth of a second, when the power is back.
#
# Why this exists: the attributes of members (rack, zone, room) are replicated beside the member list. If members had to
# compare their whole states to find them, all would compare with all while they still learn of each other. Instead, a
# member requests the attributes of each new member, and compares nothing while it waits for many of them.
format: 1
name: power-is-back
about: Sixty-four members that start at once need little traffic until all know the attributes of each.
seeds: {count: 10, first: 1}
run: {warmup: 500ms, until: 4s}
nodes: {count: 64, join: {via: n1, over: 10ms}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  always: [events-match-views, traffic-bounded]
  eventually:
    - {views: agree, among: all, within: 3s, after: 1s}
  measure:
    bytes_per_node_second: "<= 6200"
