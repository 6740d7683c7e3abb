# A broker dies for good. Muster replaces its replicas, but not its member of a stream that it only watches.
#
# Why this exists: the stream still worked, so the cluster was healthy with one failure left to an outage.
format: 1
name: watched-group-lacks-a-member
about: A watched group that lacks a member is named, with the broker's command for it.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 150s}
nodes:
  count: 5
  config: {recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, journal: [n1, n2, n5]}
timeline:
  - {at: 50s, crash: n5}
expect:
  eventually:
    - {partitions: replicated, within: 60s, after: 70s}
    - {says: "run: drop-replica journal n5", at: [n1, n4], within: 5s, after: 140s}
