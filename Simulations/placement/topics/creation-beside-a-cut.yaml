# A node is cut off while a slow broker copies.
#
# Why this exists: a creation fails with any of its members, and that must not cost the others their copies.
format: 1
name: creation-beside-a-cut
about: A creation that loses a member keeps its other copies.
seeds: [8101318]
nodes:
  count: 5
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: on-events
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 3, size: 400MB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 13865ms, for: 38019ms, broker-slow: {nodes: n1, factor: 10x}}
- {at: 17366ms, direct: {maintenance: n5, lasts: 8795ms}}
- {at: 32965ms, for: 43375ms, cut: n5 <-> *}
run: {until: 48s}
expect: {always: [progress-kept]}
