# An operator confirms a replication factor that is below the topic's min.insync.replicas.
#
# Why this exists: the topic would lose copies, and could then take no writes.
format: 1
name: factor-below-the-minimum
about: A replication factor below min.insync.replicas is refused.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, resize: {topic: orders, replicas: 1, lower: true}}
expect:
  measure:
    objections: "== 1"
    moves: "== 0"
