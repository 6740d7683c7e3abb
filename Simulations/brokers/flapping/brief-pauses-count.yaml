# A host pauses for five seconds, again and again. That is enough for an election, and seldom for a death.
#
# Why this exists: a failure counts by what it costs, not by its length.
format: 1
name: brief-pauses-count
about: A node that keeps losing its leaders for seconds is flapping, too.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 230s}
nodes: {count: 4, config: {act: on-events, flap_quiet: 40s}}
voters: [n1, n3, n4]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: nats}
timeline:
  - {at: 30s, for: 5s, pause: n2}
  - {at: 57s, for: 5s, pause: n2}
  - {at: 84s, for: 5s, pause: n2}
  - {at: 111s, for: 5s, pause: n2}
  - {at: 138s, for: 5s, pause: n2}
  - {at: 165s, for: 5s, pause: n2}
  - {at: 192s, for: 5s, pause: n2}
expect:
  always: [never-worse, no-harm]
