# Every datagram arrives a second time, one second later. After a while, one of ten nodes crashes.
#
# Why this exists: if a network repeats datagrams, each probe gets the ack of the one before. A detector that accepts any
# ack never declares a node dead while its peers still talk. (memberlist and foca both match number and sender; foca #34 is
# what happens otherwise.) An ack must count only for the probe that it answers.
format: 1
name: acks-repeated
about: Although every ack arrives again a period later, a crash is found as quickly as usual.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 80s}
nodes: {count: 10}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 16s, for: 60s, replay: {from: all, share: 100%, after: 1s}}
  - {at: 30s, crash: n6}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - accusers-original
    - events-match-views
    - datagrams-conserved
  never:
    - {member: healthy, is: suspect}
    - {member: healthy, is: dead}
  eventually:
    - {member: n6, is: dead, at: all, within: 20s, after: 30s}
    - {views: agree, within: 20s, after: 30s}
  measure:
    first_suspected: "< 6s"
    all_know: "< 15s"
    false_deaths: "== 0"
