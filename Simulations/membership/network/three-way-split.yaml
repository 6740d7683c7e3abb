# Twenty-one members are split into three parts of different size. Then the network heals.
#
# Why this exists: with three parts, two may merge first and then tell the third what each of them thought of it. Claims of
# deaths that were refuted long ago must not kill any member, whichever way they travel.
format: 1
name: three-way-split
about: Three parts that declared each other dead are one cluster again within seconds.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 21}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, split: [["n[1-3]"], ["n[4-10]"], ["n[11-21]"]]}
  - {at: 110s, heal: all}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
  never:
    - {member: "n[4-10]", is: dead, at: "n[4-10]"}
    - {member: "n[11-21]", is: dead, at: "n[11-21]"}
    - {member: all, is: dead, at: all, from: 125s}
  eventually:
    - {member: "n[1-10]", is: dead, at: "n[11-21]", within: 60s, after: 30s}
    - {views: agree, among: all, within: 15s, after: 110s}
