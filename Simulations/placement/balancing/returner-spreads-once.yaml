# A node is given up, and comes back. Its replicas have made others share a rack.
#
# Why this exists: a plan that only filled this node took a replica from the wrong one of the two. Balancing then moved it back.
format: 1
name: returner-spreads-once
about: A replica that leaves a crowded rack does not move again for the balance.
seeds: [284, 537366744]
run: {until: 121s}
nodes:
  count: 4
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 5, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 31972ms, for: 40s, roll: {nodes: [n1, n2, n3], down: 5s}}
- {at: 32229ms, for: 32s, cut: n2 <-> *}
- {at: 43738ms, for: 34637ms, agent-stop: n2}
expect: {always: [plan-settles]}
