# Every tenth datagram is lost for five minutes in a cluster of thirty-two.
#
# Why this exists: a full queue or a bad cable loses datagrams for hours, and clusters have declared healthy members dead
# every few minutes because of it. With one ping and k = 3 helpers, eight in a thousand probes fail wrongly at this loss.
# With 32 members that is a suspicion every four seconds, and each has to be refuted in time. A second ping within the
# period makes this rare. Wrong deaths must not happen at all.
format: 1
name: loss-10-percent
about: At 10 % loss no live member is declared dead, and suspicions are rare.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 350s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 300s, loss: 10%}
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
    - {member: all, is: dead}
  eventually:
    - {views: agree, within: 10s, after: quiet}
    - {suspects: "<= 0", within: 10s, after: quiet}
  sometimes: [loss, indirect-probe, indirect-ack, nack]
  measure:
    false_deaths: "== 0"
    # 32 members probe 300 times each; one ping and three helpers would fail 74 times.
    accusations: "<= 4"
