# Nodes join, leave and crash for two minutes. Each minute a seventh of the cluster or more changes, so there are many
# updates at once.
#
# Why this exists: if every packet carries the oldest updates first, or if a new member is told everything as an update, the
# backlog never drains. Then important updates such as a death or a refutation arrive too late (chitchat #119, quickwit
# #4561, foca #19). Here fresh updates go first. So all members learn of a death or a leave within the same few seconds as
# in a quiet cluster, and no live member is declared dead.
format: 1
name: churn
about: A seventh of the cluster comes and goes each minute, and updates spread as fast as in a quiet one.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 180s}
# Several seeds, because one of them may leave or crash at random. A node that knows only that one would stay alone.
nodes: {count: 30, join: {via: "n[1-4]"}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, join: 2}
  - {at: 37s, leave: random(2)}
  - {at: 50s, join: 2}
  - {at: 57s, leave: random(2)}
  - {at: 70s, crash: random(1)}
  - {at: 75s, leave: random(1)}
  - {at: 90s, join: 2}
  - {at: 97s, leave: random(2)}
  - {at: 110s, join: 2}
  - {at: 117s, leave: random(2)}
  - {at: 130s, crash: random(1)}
  - {at: 135s, leave: random(1)}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
    - memory-bounded
  never:
    - {member: healthy, is: dead}
  eventually:
    - {member: crashed, is: dead, at: "n[1-30]", within: 25s, after: 130s}
    - {views: agree, within: 25s, after: 136s}
  measure:
    infection_p99: "< 6s"
    join: "< 8s"
    all_know: "< 25s"
    false_deaths: "== 0"
