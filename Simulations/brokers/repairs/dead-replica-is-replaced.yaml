# One replica stops permanently on a NATS server that serves another stream as usual.
#
# Why this exists: the other stream cleared the whole node, so nothing was rebuilt, and status blamed the network.
format: 1
name: dead-replica-is-replaced
about: A stopped replica is reported with its node, and replaced after the recovery delay.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  alerts/0 1MB n1 n2 n3
  billing/0 1MB n2 n3 n4
brokers: {like: nats}
timeline:
  - {at: 30s, broker-fault: {nodes: n3, how: replica-stops}}
expect:
  never:
    - {plan: copies, by: all, from: 30s, to: 49s}
  eventually:
    - {reports: replica-down, about: alerts/0 n3, within: 6s, after: 30s}
    - {partitions: replicated, within: 30s, after: 50s}
    - {says: "it is healthy", within: 10s, after: 80s}
  measure:
    moves: "== 1"
    unwritable: "== 0"
