# A move replaces both replicas of a queue. The second new member is refused.
#
# Why this exists: the surplus replica that was removed was the only one in its rack.
format: 1
name: half-a-move-keeps-racks
about: An interrupted move leaves the replicas in distinct racks.
seeds: [8002476]
run: {until: 55s}
nodes:
  count: 4
  racks: 2
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: on-events
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 2, size: 1MB, traffic: 2MB/s, skew: 10x}
brokers: {like: rabbitmq, cancels: false, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 21328ms, approve: {after: 1s}}
- {at: 22001ms, for: 17913ms, broker-fault: {nodes: n2, how: replica-stops}}
- {at: 32860ms, for: 13088ms, cut: n1 <-> n3}
expect: {always: [replicas-in-distinct-racks]}
