# An operator pauses all moves during a copy. The copy ends, and its next step has to wait.
#
# Why this exists: the move showed as running for as long as the pause lasted.
format: 1
name: pause-blocks-a-promotion
about: A move that has begun reports that a pause blocks it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 50s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1GB n1 n2 n3
timeline:
  - {at: 21s, direct: {drain: n3}}
  - {when: {copied: 30%}, direct: pause}
expect:
  eventually:
    # The hold of all plans has the same code.
    - {reports: paused, about: moves, at: n1, within: 5s, after: 45s}
