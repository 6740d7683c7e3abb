# A broker is drained over links of 1 GB/s. Each new rate takes a while to reach the sender.
#
# Why this exists: a rate that is safe on a slow link would take hours on a fast one.
format: 1
name: copies-speed-up
about: Kafka's throttle rises while the copies keep up with it.
seeds: {count: 5, first: 1}
run: {warmup: 50s, until: 160s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 10GB}
brokers: {like: kafka, bandwidth: 1GB/s}
links:
  default: {latency: {uniform: {min: 50ms, max: 150ms}}}
timeline:
  - {at: 60s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: "== 0", at: n3, within: 60s, after: 60s}
