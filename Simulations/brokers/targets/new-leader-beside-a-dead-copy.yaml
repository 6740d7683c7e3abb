# Both replicas of a partition move. One new broker finishes its copy and leads, and the other one dies. The adapters cannot
# cancel.
#
# Why this exists: the step that takes the change back named the new leader, which no agent drops.
format: 1
name: new-leader-beside-a-dead-copy
about: A change to a dead broker is taken back although another new member leads by now.
seeds: {count: 10, first: 1}
run: {until: 200s}
nodes:
  count: 9
  config: {recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 2, size: 400MB}
  - {name: logs, partitions: 3, replicas: 2, size: 1MB}
brokers: {like: kafka, cancels: false}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 7554ms, for: 43778ms, broker-drain: n3}
  - {at: 30965ms, crash: spare(n9)}
expect:
  always: [it-ends, nothing-lost]
  eventually:
    - {partitions: replicated, within: 100s, after: 100s}
