# While a topic goes from two replicas to three, Kafka's own tool gives the finished partitions a fourth.
#
# Why this exists: the order then lowered them to three, which nobody had confirmed.
format: 1
name: topic-grows-amid-a-raise
about: An order for more replicas deletes none.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 300s}
nodes: {count: 6, racks: 3, config: {act: on-events, moves: 1}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 2, size: 2GB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, resize: {topic: orders, replicas: 3}}
  - {at: 100s, grow: orders}
expect:
  always: [no-harm]
  measure:
    resized: "== 6"
