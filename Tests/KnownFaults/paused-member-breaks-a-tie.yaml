# One of nine members is paused and declared dead. The other eight then split into equal halves.
format: 1
name: paused-member-breaks-a-tie
about: Half of the living members is no minority.
seeds: [2]
nodes: {count: 9}
timeline:
  - {at: 6s, for: 37s, pause: n1}
  - {at: 33s, for: 23s, split: majority}
run: {until: 40s}
expect: {always: [current-lists-complete]}
