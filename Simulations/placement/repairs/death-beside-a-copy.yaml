# A node joins and slowly gets large replicas. While they are copied, another node dies.
#
# Why this exists: a group changes one member at a time. If a copy that only improves the balance had to finish first, a
# group that has lost a replica would stay without it for all that time.
format: 1
name: death-beside-a-copy
about: The recovery of a lost replica does not wait for a copy that only improves the balance.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 600s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, moves: 50, moves_in: 50, moves_out: 50, rack_moves_in: 50, rack_moves_out: 50}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 400MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 100s, join: 1}
  - {at: 101s, broker-slow: {nodes: n7, factor: 20x}}
  - {at: 110s, crash: n5}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {replicas: 0, at: n5, within: 75s, after: 120s}
