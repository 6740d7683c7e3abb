# A node is lost for good. Just as its replica is to be repaired, a second server of the group hangs, and the broker refuses
# the change.
#
# Why this exists: the refusal counted against the healthy target. When the group had its majority back, the replica went to a
# rack that had one already, and had to move again.
format: 1
name: refused-without-a-majority
about: A target is not avoided because its group could not decide anything.
seeds: {count: 10, first: 100}
run: {warmup: 30s, until: 130s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 20s, stabilize: 1s, renew: 1s}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 1MB}
brokers: {like: nats, election: 4s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, crash: n6}
  - {at: 74s, for: 20s, broker-fault: {nodes: n5, how: hung}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {partitions: replicated, within: 30s, after: 100s}
