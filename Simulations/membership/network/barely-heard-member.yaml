# For four minutes the packets of one of twelve members reach only one other. It receives everything.
#
# Why this exists: that one member answers, so this one is not cut off. But most of its probes fail, and its accusations often
# reach nobody who could tell the suspect. It must ask for another list before it trusts a death that nobody has confirmed.
format: 1
name: barely-heard-member
about: A member that reaches only one other drops no healthy member from a current list.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 310s}
nodes: {count: 12}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 240s, cut: "n12 -> n[2-11]"}
expect:
  always:
    - no-resurrection
    - events-match-views
    - members-kept
    - current-lists-complete
    - traffic-bounded
  never:
    - {member: "n[1-11]", is: dead, at: "n[1-11]"}
  eventually:
    - {views: agree, within: 15s, after: quiet}
