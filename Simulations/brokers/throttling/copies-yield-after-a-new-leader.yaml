# A broker is drained, and a partition gets another leader while it is copied. Followers fall behind while copies take more
# than 40 MB/s.
#
# Why this exists: a new leader sends before it has a rate. Its followers may lag before they are counted for the first time.
format: 1
name: copies-yield-after-a-new-leader
about: The rate also falls for followers that lag from the start.
seeds: {count: 5, first: 1}
run: {warmup: 140s, until: 700s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 6GB}
  - {name: logs, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: kafka, spare: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 150s, direct: {drain: n3}}
  - {at: 160s, broker-drain: n1}
expect:
  eventually:
    # At the speed of the links it would be over by now.
    - {replicas: ">= 1", at: n3, within: 2s, after: 240s}
    - {replicas: "== 0", at: n3, within: 500s, after: 150s}
