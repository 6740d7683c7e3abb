# Large partitions with one replica get two more. Followers fall behind while a node sends more than 20 MB/s.
#
# Why this exists: such a copy looks like the repair of a last replica, which takes the whole link.
format: 1
name: factor-rises-at-the-usual-pace
about: The copies for a higher replication factor spare the applications.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 400s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 1, size: 2GB}
  - {name: logs, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true, spare: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 5s, create: logs}
  - {at: 40s, resize: {topic: orders, replicas: 3}}
expect:
  measure:
    moves: ">= 4"
    swamped: "<= 360"
