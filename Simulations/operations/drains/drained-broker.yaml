# An operator drains a broker with the broker's own tool, for example before an upgrade, while its machine and its agent run
# on.
#
# Why this exists: such a broker accepts no leaders and no replicas. Muster balanced leaders over all present nodes, and a
# partition whose lead was given to the drained broker accepted no writes for half a minute.
format: 1
name: drained-broker
about: A drained broker gets neither leaders nor replicas until the drain ends.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 180s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, flap_quiet: 5s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 3, size: 5MB}
brokers: {foreign: true, bandwidth: 100MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, for: 60s, broker-drain: n2}
  - {at: 95s, crash: n5}
expect:
  always: [acknowledged-data-kept, epoch-never-decreases]
  eventually:
    - {partitions: replicated, within: 30s, after: 145s}
  measure:
    unlawful_steps: "== 0"
