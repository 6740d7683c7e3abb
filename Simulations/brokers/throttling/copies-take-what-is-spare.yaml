# A broker is drained. Its links carry 100 MB/s, but followers fall behind while copies take more than 40 MB/s.
#
# Why this exists: a drain with the defaults raised the producers' 99th percentile from 56 ms to 36 s.
format: 1
name: copies-take-what-is-spare
about: Kafka's throttle falls while followers lag, and the drain still ends.
seeds: {count: 5, first: 1}
run: {warmup: 140s, until: 700s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 6GB, constraints: {exclude_leader: [n2, n4]}}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka, spare: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 150s, direct: {drain: n3}}
expect:
  eventually:
    # At the speed of the links it would be over by now.
    - {replicas: ">= 1", at: n3, within: 2s, after: 240s}
    - {replicas: "== 0", at: n3, within: 500s, after: 150s}
  measure:
    swamped: "<= 85"
