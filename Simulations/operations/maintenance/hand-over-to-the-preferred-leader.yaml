# A broker crashes and returns. Before Kafka has given it its leaders back, the broker that leads in its place goes into
# maintenance.
#
# Why this exists: the partitions went to a third broker, which stayed their preferred leader.
format: 1
name: hand-over-to-the-preferred-leader
about: A broker that leads in place of the preferred leader hands over to that one.
seeds: {count: 5, first: 1}
run: {warmup: 35s, until: 160s}
nodes: {count: 3, config: {act: on-events, recover_after: 10m, stabilize: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true, report: 500ms}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, for: 20s, crash: n3}
  - {at: 64s, direct: {maintenance: n1, lasts: 30s}}
expect:
  measure:
    reordered: "== 0"
