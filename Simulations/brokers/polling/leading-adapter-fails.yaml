# The adapter fails beside the broker that leads every group. Only the followers' agents can tell that this broker runs.
#
# Why this exists: the coordinator did not look again when a follower's agent began to speak for the leader. It replaced the
# replicas of a healthy broker.
format: 1
name: leading-adapter-fails
about: A broker whose followers hear it keeps its replicas, although its own adapter fails.
seeds: {count: 20, first: 1}
run: {until: 70s}
nodes:
  count: 4
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 2, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 0s, direct: pause}
  - {at: 10s, for: 55s, broker-fault: {nodes: n1, how: adapter-fails}}
  - {at: 16s, direct: resume}
expect:
  always: [recovery-after-delay]
