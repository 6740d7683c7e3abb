# One of forty members accuses thirty others at once, in packets to the nine members beside it. It uses their present
# incarnations and its own name.
#
# Why this exists: a single sick member made thousands of others suspect (Consul #5567, #5928). All members passed its
# accusations on, each of them had to be refuted, and the refutations delayed the acks of the rest. A member probes one
# other member per period, so it can have only one accusation per period. Accusations beyond that, and beyond a small
# reserve, are neither believed nor passed on.
format: 1
name: hasty-accuser
about: A member that accuses thirty others at once makes no more of them suspect than its budget allows.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 40}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, inject: {into: "n[1-10]", from: n2, claim: {member: "n[11-40]", is: suspect, incarnation: +0, accuser: n2}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - accusers-original
    - events-match-views
    - traffic-bounded
  never:
    - {member: all, is: dead}
    - {member: all, is: suspect, longer_than: 5s}
  eventually:
    - {suspects: "== 0", within: 6s, after: 31s}
    - {views: agree, within: 8s, after: 31s}
  sometimes: [suspicion, refutation]
  measure:
    # A reserve of eight, and one per period.
    suspects_peak: "<= 10"
    raises: "<= 10"
    false_deaths: "== 0"
