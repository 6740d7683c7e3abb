# One of five members crashes. While it is suspected, three others crash, and one of them is usually its only accuser.
#
# Why this exists: a member that waited for the accuser's verdict would suspect the crashed member for ever. Further accusers start a
# timer as well, so the members here expect no confirmations.
format: 1
name: verdict-outlives-its-accuser
about: A member that has only heard of a suspicion ends it by its own timer.
seeds: {count: 10, first: 1}
run: {warmup: 15s, until: 60s}
nodes: {count: 5, config: {suspicion: 10, suspicion_confirmations: 0}}
timeline:
  - {at: 20s, crash: n5}
  - {at: 25s, crash: "n[2-4]"}
expect:
  eventually:
    - {member: n5, is: suspect, at: n1, within: 5s, after: 20s}
    - {member: n5, is: dead, at: n1, within: 15s, after: 20s}
