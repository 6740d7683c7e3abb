# A node fails three times. During its probation its broker restarts within `expire_after`. Afterwards it fails again.
#
# Why this exists: such a broker has no adapter and leads nothing, so no voter hears of the restart. The probation is not prolonged.
format: 1
name: unnoticed-restart-is-no-relapse
about: A restart that no voter hears of does not count against a node.
seeds: [321]
run: {warmup: 20s, until: 715s}
nodes: {count: 5, racks: 3, config: {recover_after: 900s, flap_quiet: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
timeline:
  - {at: 34s, for: 15s, crash: n3}
  - {at: 113s, for: 15s, crash: n3}
  - {at: 314s, for: 15s, broker-crash: n3}
  - {at: 466s, for: 15s, broker-crash: n3}
  - {at: 705s, for: 15s, broker-crash: n3}
expect:
  always: [no-harm]
  eventually:
    - {leads: 1, at: n3, within: 40s, after: 640s}
