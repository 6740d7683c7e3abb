# A partition has two replicas in one rack, and its third one is drained.
#
# Why this exists: with `act: on-events`, spreading the other two needs approval. The rack check must not demand it of the drain.
format: 1
name: drain-of-a-crowded-partition
about: A drain moves only the drained replica, and puts it into a free rack.
seeds: {count: 3, first: 1}
run: {until: 30s}
nodes: {count: 5, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  logs/0 1MB n4 n5 n1
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 5s, direct: {drain: n5}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {replicas: 0, at: n5, within: 20s, after: 5s}
  measure: {moves: "== 1"}
