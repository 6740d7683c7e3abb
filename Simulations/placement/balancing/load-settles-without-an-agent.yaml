# An agent stops during a rebalance by load, and its broker runs on.
#
# Why this exists: the rule against moving a replica back applied only while all nodes were present.
format: 1
name: load-settles-without-an-agent
about: A rebalance by load does not undo the last one while an agent is down.
seeds: [99001974]
nodes:
  count: 5
  racks: 2
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 21985ms, for: 28573ms, cut: n5 -> n3}
- {at: 44472ms, for: 32953ms, agent-stop: n4}
run: {until: 76s}
expect: {always: [plan-settles]}
