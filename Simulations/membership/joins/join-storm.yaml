# Three hundred members start within a second and know one seed.
#
# Why this exists: a whole cluster starts at once after a power cut or a deployment. If each new member causes an update to
# all others, these updates take minutes to settle (memberlist: 46 s at 1,000 members until all know all). If the seed sends
# its whole list in one piece, it is overloaded. `muster sim experiment bootstrap --full` does the same with up to 2,000
# members.
format: 1
name: join-storm
about: Three hundred members that start at once through one seed all know each other within seconds.
seeds: {count: 3, first: 1}
run: {warmup: 2s, until: 60s}
nodes: {count: 300, join: {via: n1, over: 1s}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
  never:
    - {member: all, is: dead, at: all}
  eventually:
    - {views: agree, among: all, within: 10s, after: 2s}
