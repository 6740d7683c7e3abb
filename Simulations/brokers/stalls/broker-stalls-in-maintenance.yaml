# The storage of a broker in maintenance mode hangs.
#
# Why this exists: its replicas are not rebuilt, but status has to say why they lag.
format: 1
name: broker-stalls-in-maintenance
about: A stall in maintenance mode is reported, and nothing is rebuilt.
seeds: [9100504]
run: {warmup: 20s, until: 233s, ends: settled}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 40s, stall_after: 40s, act: on-events, scale: 4000}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {bandwidth: 10MB/s, like: nats}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 2s, for: 394s, broker-drain: n6}
- {at: 42s, for: 400s, broker-fault: {nodes: n6, how: storage-hangs}}
expect:
  always: [it-ends]
  never:
    - {plan: copies, by: all, from: 42s}
  eventually:
    - {reports: replica-stalled, about: n6, within: 40s, after: 42s}
