# Three of sixty members pause together for twenty seconds, as on a hypervisor that is out of memory.
#
# Why this exists: a few sick members have made thousands suspect (Consul #5567). Accusations cost messages, messages delay
# acks, and late acks cause accusations. Here no members except the three may ever be suspected, and the load stays within
# three times that of a quiet cluster. Eight seconds after the end, which is twice the shortest suspicion timeout, no member
# is suspected any more.
format: 1
name: pause-storm
about: Three members that pause and wake up together cause no storm.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 60}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 20s, pause: "n[1-3]"}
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
    - {member: healthy, is: dead}
  eventually:
    - {suspects: "<= 0", within: 8s, after: quiet}
    - {views: agree, within: 15s, after: quiet}
  sometimes: [suspicion]
  measure:
    healthy_false_deaths: "== 0"
    healthy_false_suspicions: "== 0"
    suspects_peak: "<= 3"
    messages_per_node_second: "<= 6"
