# A group's leader dies with its agent just before a lost replica is repaired. The other brokers notice that nine seconds later.
#
# Why this exists: until then they refused the change, and that counted against the healthy target. The replica went to a rack
# that had one already.
format: 1
name: refused-by-a-dead-leader
about: A target is not avoided because the group's leader has just died.
seeds: [15737]
run: {until: 117s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stall_after: 40s, flap_window: 60s, flap_quiet: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 2, size: 10MB}
  - {name: logs, partitions: 4, replicas: 3, size: 400MB}
brokers: {like: kafka, cancels: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 15296ms, for: 24895ms, broker-crash: n6}
  - {at: 28181ms, for: 15378ms, broker-fault: {nodes: n5, how: adapter-fails}}
  - {at: 61969ms, crash: spare(n6)}
  - {at: 80657ms, for: 19479ms, crash: n5}
expect:
  always: [replicas-in-distinct-racks]
