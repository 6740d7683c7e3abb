# A broker without an agent is cut off. The only spare node has just given up its replica.
#
# Why this exists: plan-settles allowed that only if the lost broker had stopped.
format: 1
name: repair-after-an-isolation
about: A repair may use the node that a rebalance has just relieved.
seeds: [100004502]
nodes:
  count: 6
  racks: 2
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 5, size: 400MB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 22551ms, direct: {drain: n4}}
- {at: 33955ms, for: 41858ms, agent-crash: n3}
- {at: 45285ms, direct: {uncordon: n4}}
- {at: 74440ms, for: 41539ms, cut: n3 <-> *}
run: {until: 97s}
expect: {always: [plan-settles]}
