# Three servers lead one consumer each, and an operator restarts them all.
#
# Why this exists: each server handed its consumers over, and none came back. One server then did nearly all the delivering.
format: 1
name: consumers-return-after-a-roll
about: After a roll each consumer has its former leader.
seeds: {count: 5, first: 1}
run: {warmup: 35s, until: 160s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: nats, quorum: [n1, n2, n3], consumers: [n1, n2, n3]}
timeline:
  - {at: 40s, roll: {nodes: all, down: 5s}}
expect:
  measure:
    rolled: "== 3"
    displaced: "== 0"
