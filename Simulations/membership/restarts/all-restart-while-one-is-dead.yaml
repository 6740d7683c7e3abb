# One of three members crashes. Later the other two restart at the same time.
#
# Why this exists: no running member knows of the dead one then, except from its own state directory.
format: 1
name: all-restart-while-one-is-dead
about: A dead member stays listed when all others restart.
seeds: {count: 3, first: 1}
run: {warmup: 10s, until: 80s}
nodes: {count: 3}
timeline:
  - {at: 20s, crash: n3}
  - {at: 40s, for: 3s, crash: [n1, n2]}
expect:
  always: [members-kept, events-match-views]
  eventually:
    - {views: agree, within: 10s, after: 43s}
