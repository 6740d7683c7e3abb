# A quarter of thirty-two members runs only for a tenth of a second every second and a half, for a minute.
#
# Why this exists: a member judges its local health by its own probes. The more of the other members are slow, the harder it
# is to tell which side causes a missing ack. With one slow member in four, each probe of a slow one also uses slow helpers,
# and accusations of slow members are confirmed by other slow ones. This is the right end of Lifeguard's curve over the
# number of slow members.
format: 1
name: slow-quarter
about: If a quarter of the members is slow, no healthy member is declared dead.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 60s, pause: {nodes: "n[1-8]", blocked: 1400ms, open: 100ms}}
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
  sometimes: [suspicion, refutation, nack]
  measure:
    healthy_false_suspicions: "== 0"
    healthy_false_deaths: "== 0"
    # The pauses are shorter than a suspicion timeout, so even slow members are hardly ever declared dead.
    # Without Lifeguard it would happen once per run.
    false_deaths_mean: "<= 0.2"
    suspects_peak: "<= 8"
