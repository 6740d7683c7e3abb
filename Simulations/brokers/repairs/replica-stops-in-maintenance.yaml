# A replica is down for longer than the recovery delay, while its node is in maintenance.
#
# Why this exists: maintenance promises that the replicas of the node stay in place.
format: 1
name: replica-stops-in-maintenance
about: A stopped replica is not rebuilt during maintenance.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 4, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n3]
topics: |
  alerts/0 1MB n1 n2 n3
  billing/0 1MB n2 n3 n4
brokers: {like: nats}
timeline:
  - {at: 25s, direct: {maintenance: n3, lasts: 55s}}
  - {at: 30s, for: 40s, broker-fault: {nodes: n3, how: replica-stops}}
expect:
  never:
    - {plan: copies, by: all, from: 30s, to: 90s}
