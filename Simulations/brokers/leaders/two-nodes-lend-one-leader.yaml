# A node crashes just as a rolling restart takes the leaders of another one. Both have led the same partitions lately.
#
# Why this exists: both wanted these leaderships back, and passed them to and fro for ever.
format: 1
name: two-nodes-lend-one-leader
about: A leadership is owed to one node only.
seeds: [7001155]
run: {until: 209s, quiet: 74s}
nodes:
  count: 7
  racks: 3
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 2, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 2, replicas: 5, size: 400MB, traffic: 2MB/s, skew: 10x}
brokers: {like: nats, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 21846ms, for: 14876ms, crash: n5}
- {at: 35673ms, for: 40s, roll: {nodes: [n5, n4, n2], down: 5s}}
- {at: 35867ms, for: 5s, crash: n1}
expect: {always: [no-thrashing]}
