# A voter's agent restarts during a slow drain. At first it hears neither the others nor its broker.
#
# Why this exists: it had the stored order and knew no partition, so `drain --wait` said that the node was empty.
format: 1
name: restarted-agent-calls-no-drain-done
about: A drain is not done at an agent that has not heard of the partitions since its start.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 600s, data: in-place}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 200MB}
brokers: {like: kafka, spread: true, bandwidth: 5MB/s}
timeline:
  - {at: 50s, direct: {drain: n5}}
  - {at: 60s, for: 2s, agent-crash: n2}
  - {at: 61s, for: 8s, cut: n2 <-> *}
  - {at: 62s, for: 8s, broker-fault: {nodes: n2, how: adapter-fails}}
expect:
  eventually:
    - {says: the drain of n5 is active, at: n2, within: 2s, after: 64s}
    - {replicas: 0, at: n5, within: 450s, after: 100s}
    - {says: the drain of n5 is done, at: n2, within: 480s, after: 100s}
