# The agents' declaration of a Kafka topic says three replicas, and the topic has two. A broker dies.
#
# Why this exists: Muster asked for three, its adapter refused each change, and the topic was not repaired.
format: 1
name: declaration-of-another-factor
about: A declaration neither stops repairs nor changes the broker's number of replicas.
seeds: {count: 5, first: 1}
run: {warmup: 35s, until: 160s}
nodes: {count: 5, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 2, size: 1MB}
brokers: {like: kafka, declared: {topic: orders, replicas: 3}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n4}
expect:
  eventually:
    - {partitions: replicated, within: 40s, after: 115s}
  measure:
    resized: "== 0"
    unlawful_steps: "== 0"
