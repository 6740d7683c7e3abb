# A Kafka broker with small partitions is drained.
#
# Why this exists: each partition that it led got another leader first, and a third one with its move. That doubled the
# brokers' work, and writes timed out.
format: 1
name: drain-changes-leaders-once
about: The leadership of a small partition moves together with its replica.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 90s}
nodes: {count: 6, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, direct: {drain: n6}}
expect:
  eventually:
    - {replicas: "== 0", at: n6, within: 30s, after: 40s}
  measure:
    leader_changes: "<= 3"
