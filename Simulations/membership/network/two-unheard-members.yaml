# A firewall drops what two of eight members send to the other six. The two still hear everybody, and answer each other.
#
# Why this exists: each takes the other's answers for contact, and confirms its suspicions. Without a roll call, both would give
# their subscribers a current list that has the six healthy members as dead.
format: 1
name: two-unheard-members
about: The lists of a minority are stale before they drop a healthy member.
seeds: {count: 10, first: 1}
run: {warmup: 15s, until: 130s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 75s, cut: "n[7-8] -> n[1-6]"}
expect:
  always: [current-lists-complete, traffic-bounded]
  eventually:
    - {views: agree, within: 20s, after: quiet}
