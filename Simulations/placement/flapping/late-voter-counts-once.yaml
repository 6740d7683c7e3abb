# A node crashes for the second time while a voter is paused. That voter hears of the probation before it sees the failure itself.
#
# Why this exists: if it counted both, all voters would adopt its longer wait.
format: 1
name: late-voter-counts-once
about: A second failure costs the first wait, in whatever order a voter learns of it.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 170s}
nodes: {count: 5, config: {act: on-events, flap_quiet: 40s}}
voters: [n1, n2, n3, n4, n5]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
timeline:
  - {at: 30s, for: 15s, crash: n3}
  - {at: 60s, for: 15s, crash: n3}
  - {at: 60s, for: 7s, pause: n1}
expect:
  eventually:
    - {reports: flapping, about: n3, within: 10s, after: 90s}
    - {leads: 1, at: n3, within: 60s, after: 100s}
