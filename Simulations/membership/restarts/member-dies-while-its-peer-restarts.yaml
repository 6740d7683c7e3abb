# One of three members is stopped for an upgrade. Meanwhile the third crashes, so the second declares it dead while it
# hears nobody.
#
# Why this exists: that verdict is in doubt, and the member that returns knows nothing of it. The dead member must not
# vanish.
format: 1
name: member-dies-while-its-peer-restarts
about: A death that a lone member has declared is confirmed, and stays in both lists.
seeds: {count: 3, first: 1}
run: {warmup: 10s, until: 90s}
nodes: {count: 3}
timeline:
  - {at: 20s, leave: n1}
  - {at: 25s, crash: n3}
  - {at: 50s, restart: {n1: lose}}
expect:
  always: [members-kept, events-match-views]
  counts:
    - {member: n3, forgotten: "== 0"}
  eventually:
    - {member: n3, is: dead, at: n2, within: 1s, after: 80s}
