# A firewall drops everything that one of nine members sends, for ninety seconds and later for ten. It receives everything.
#
# Why this exists: none of its probes is answered, so it declares all others dead. Their packets keep arriving, but that is no
# reason to trust its list: a load balancer that follows it would lose every server. When the rule is removed, it must not make
# the others suspect each other.
format: 1
name: unheard-member
about: A member that nobody hears calls its list stale, and spreads no suspicion afterwards.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 230s}
nodes: {count: 9}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 90s, cut: "n5 -> *"}
  - {at: 190s, for: 10s, cut: "n5 -> *"}
expect:
  always:
    - no-resurrection
    - events-match-views
    - members-kept
    - current-lists-complete
    - traffic-bounded
  never:
    - {member: all, is: dead, at: all, from: 128s, to: 189s}
  counts:
    - {member: healthy, suspected: "== 0", at: healthy}
  eventually:
    - {member: n5, is: dead, at: healthy, within: 20s, after: 30s}
    - {views: agree, within: 10s, after: quiet}
