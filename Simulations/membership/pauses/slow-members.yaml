# Four members of thirty-two are paused for four of every five seconds, for a minute.
#
# Why this exists: a member without processor time misses acks, concludes that all others are dead, and tells them so
# whenever it runs (Lifeguard, figure 1; Consul #887, #916, #1180). This test is not about protecting the slow members, but
# about protecting the healthy ones from them: the wrong conclusions of a slow member must not cause the death of a healthy
# one.
format: 1
name: slow-members
about: Members that hardly run cause no deaths of healthy members.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 60s, pause: {nodes: "n[1-4]", blocked: 4s, open: 1s}}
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
    - {views: agree, within: 20s, after: quiet}
    - {suspects: "<= 0", within: 20s, after: quiet}
  sometimes: [suspicion, refutation]
  measure:
    healthy_false_deaths: "== 0"
    # Only the slow members are ever suspected. Without Lifeguard they would be declared dead three times as often.
    healthy_false_suspicions: "== 0"
    suspects_peak: "<= 4"
    false_deaths_mean: "<= 30"
