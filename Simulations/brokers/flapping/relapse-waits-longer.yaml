# The coordinator's host crashes three times. The third crash comes just after the first wait for its leaders has ended.
#
# Why this exists: a fixed wait only sets the rhythm at which a node can do harm. The record must also outlive each coordinator.
format: 1
name: relapse-waits-longer
about: Each relapse makes a node wait longer for its leaders, whoever coordinates.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 590s}
nodes: {count: 3, config: {act: on-events, flap_quiet: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: nats}
timeline:
  - {at: 30s, for: 15s, crash: n1}
  - {at: 120s, for: 15s, crash: n1}
  - {at: 210s, for: 15s, crash: n1}
expect:
  always: [never-worse, no-harm]
  eventually:
    - {leads: 1, at: n1, within: 30s, after: 175s}
    - {leads: 0, at: n1, within: 1s, after: 520s}
    - {leads: 1, at: n1, within: 40s, after: 540s}
