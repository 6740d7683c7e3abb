# The only replica of a stream is in memory. A roll waits, and is killed. A second one has the consent of its operator.
#
# Why this exists: the answer was yes with a warning, as for a replica on disk, and the messages were gone.
format: 1
name: stop-of-a-memory
about: No node can stop unasked if that loses messages.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: cache, partitions: 1, replicas: 1, size: 1MB}
brokers: {like: nats, in_memory: cache}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 30s, roll: {nodes: n1}}
  - {at: 100s, roll: {nodes: n1, accept_stalls: true}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 1"
