# One of sixteen members receives nothing for a minute and does not know it. The others see it as dead while it keeps
# sending.
#
# Why this exists: this is the conflict of `dead-talker`, but it cannot end, because the dead member hears nothing of it. If
# the others answered each of its datagrams, they would flood a broken link. If they answered none, it would stay dead after
# the link is repaired (thelastpickle 2011: up to itself, down to all). Its claims must not harm any member. And when it can
# hear again, it must be back within a few periods: in each period two members of the cluster contact one of the dead, and
# there is only one. While it hears nothing, it accuses the others less and less.
format: 1
name: deaf-talker
about: A deaf member that is seen as dead costs the others nothing, and returns within seconds once it can hear.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 120s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 60s, cut: "* -> n16"}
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
    - {member: "n[1-15]", is: dead, at: "n[1-15]"}
    - {member: "n[1-15]", is: suspect, at: "n[1-15]", longer_than: 5s}
    - {member: all, is: dead, at: all, from: 86s}
  eventually:
    - {member: n16, is: dead, at: "n[1-15]", within: 40s, after: 20s}
    - {member: n16, is: alive, at: "n[1-15]", within: 5s, after: quiet}
    - {views: agree, within: 8s, after: quiet}
  measure:
    # If its local health did not slow it down, there would be 19 to 24 accusations instead of 11 to 18, and 3.7 messages or more.
    accusations: "<= 20"
    accusations_mean: "<= 17"
    messages_per_node_second: "<= 3"
