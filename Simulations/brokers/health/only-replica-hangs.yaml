# A broker's process is suspended. It holds the only replica of some groups, and the look at it fails only after ten seconds.
#
# Why this exists: no other member of these groups could report anything, and the cluster was "healthy" although every other
# broker showed them without a leader.
format: 1
name: only-replica-hangs
about: The cluster is not healthy while any broker shows a group without a leader.
seeds: {count: 10, first: 1}
run: {until: 115s}
nodes:
  count: 3
  config: {recover_after: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 1, size: 100MB}
  - {name: logs, partitions: 6, replicas: 1, size: 400MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 77040ms, for: 25842ms, broker-fault: {nodes: n3, how: hung}}
expect:
  always: [green-is-true]
  eventually:
    - {partitions: replicated, within: 10s, after: 103s}
