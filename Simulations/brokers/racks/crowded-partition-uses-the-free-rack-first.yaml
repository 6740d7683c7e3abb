# A drain replaces two replicas of a stream, two of whose three are in one rack.
#
# Why this exists: in the wrong order, the first step leaves two replicas in one rack although another is free.
format: 1
name: crowded-partition-uses-the-free-rack-first
about: A drain that also spreads a crowded partition uses the free rack at its first step.
seeds: [1]
run: {until: 8s, ends: settled}
nodes: {count: 5, racks: 3}
voters: [n1, n2, n3]
topics: |
  logs/3 1MB n4 n5 n1
brokers: {like: nats, bandwidth: 10MB/s, snapshots: true, idle: logs}
timeline:
- {at: 5s, direct: {drain: n5}}
expect: {always: [replicas-in-distinct-racks]}
