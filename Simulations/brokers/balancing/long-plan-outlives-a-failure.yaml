# A broker fails and returns while only a part of its repair is published.
#
# Why this exists: the rest of the plan was started later, and took replicas from a broker that had returned.
format: 1
name: long-plan-outlives-a-failure
about: The rest of a long plan is dropped when the members change.
seeds: [2019]
run: {until: 63s}
nodes:
  count: 4
  racks: 3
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
- {name: orders, partitions: 5, replicas: 3, size: 1MB}
- {name: logs, partitions: 4, replicas: 1, size: 100MB}
brokers: {like: kafka, cancels: true, disk: 100GB, quorum: [n1, n2, n3]}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 24274ms, for: 25664ms, broker-fault: {nodes: n3, how: other-cluster}}
- {at: 47771ms, for: 3942ms, cut: n4 <-> *}
- {at: 52878ms, for: 17s, split: minority-third}
expect: {always: [recovery-after-delay]}
