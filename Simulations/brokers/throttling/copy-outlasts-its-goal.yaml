# A drain is taken back while Kafka copies for it. The adapters are of a release that cannot stop a change.
#
# Why this exists: the next goal of the group has to wait for that copy. If nobody sets its rate any more, and it counts as a
# follower that lags, 400 MB take six minutes.
format: 1
name: copy-outlasts-its-goal
about: A copy that the broker goes on with is paced like any other.
seeds: {count: 4, first: 1}
run: {until: 260s}
nodes:
  count: 6
  config: {recover_after: 30s, stall_after: 40s, act: always, balance: counts}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 2, size: 400MB}
  - {name: logs, partitions: 1, replicas: 2, size: 400MB}
brokers: {like: kafka, cancels: false, disk: 100GB, needs: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 69s, direct: {drain: n1}}
  - {at: 80s, direct: {uncordon: n1}}
expect:
  always: [replacement-first, nothing-lost]
  eventually:
    - {partitions: replicated, within: 100s, after: 150s}
