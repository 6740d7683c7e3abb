# A topic is declared, and no application has created it yet.
#
# Why this exists: Muster tried to create the topic, and `status` said "repairing" for ever.
format: 1
name: declared-topic-is-missing
about: A declared topic that the broker lacks is reported, and is managed once it exists.
seeds: {count: 3, first: 1}
run: {until: 80s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, declared: {topic: orders, replicas: 3}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, create: orders}
expect:
  eventually:
    - {reports: not-created, within: 10s, after: 20s}
    - {says: it is healthy, within: 20s, after: 45s}
