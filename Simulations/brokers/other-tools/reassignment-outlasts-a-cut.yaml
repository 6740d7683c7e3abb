# An operator reassigns a topic to a broker whose adapter fails, while the coordinator is cut off. Then that agent stops.
#
# Why this exists: no replica on the broker was in sync yet, so it counted as gone, and Muster cancelled the reassignment.
format: 1
name: reassignment-outlasts-a-cut
about: A reassignment to a broker without an agent outlasts a cut of the coordinator.
seeds: [6100225]
run: {until: 46s}
nodes:
  count: 4
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 1, size: 1MB}
- {name: logs, partitions: 5, replicas: 3, size: 400MB}
brokers: {like: kafka, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 12763ms, for: 23625ms, broker-fault: {nodes: n4, how: adapter-fails}}
- {at: 16533ms, for: 3s, cut: n1 <-> *}
- {at: 17185ms, reassign: logs}
- {at: 36562ms, for: 11611ms, agent-stop: n4}
expect: {always: [no-harm]}
