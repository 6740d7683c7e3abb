# A node fails three times. During its probation its broker restarts within `expire_after`. Afterwards it fails again.
#
# Why this exists: such a broker has no adapter and leads nothing, so only its closed stream shows the restart.
format: 1
name: restart-on-probation-is-a-relapse
about: A restart during a probation prolongs it.
seeds: [321]
run: {warmup: 20s, until: 3400s}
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
    - {reports: flapping, about: n3, within: 1s, after: 690s}
    - {leads: 1, at: n3, within: 2640s, after: 721s}
