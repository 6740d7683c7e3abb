# A Kafka broker with a few large partitions is drained. The copies take minutes.
#
# Why this exists: their counters change with every look, and as rumours they cost each agent 42 datagrams a second.
format: 1
name: progress-costs-little
about: The progress of copies costs few datagrams.
seeds: {count: 3, first: 1}
run: {warmup: 300s, until: 400s}
nodes:
  count: 6
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10GB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 301s, direct: {drain: n4}}
expect:
  eventually:
    - {replicas: ">= 1", at: n4, within: 2s, after: 395s}
  measure:
    messages_per_node_second: "<= 4.5"
