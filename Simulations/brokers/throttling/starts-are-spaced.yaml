# A broker is drained, and Muster lacks the right to set Kafka's throttle. Followers fall behind while copies take more
# than 30 MB/s.
#
# Why this exists: RabbitMQ and NATS have no rate either. Only pauses between copies let their followers catch up.
format: 1
name: starts-are-spaced
about: Where the broker keeps to no rate, copies start one after the other, and status says so.
seeds: {count: 5, first: 1}
run: {warmup: 50s, until: 600s}
nodes:
  count: 4
  config: {act: on-events, moves_in: 40, moves_out: 40}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 3, size: 100MB}
brokers: {like: kafka, throttles: false, spare: 30MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {drain: n3}}
expect:
  eventually:
    - {reports: copies-unthrottled, within: 10s, after: 60s}
    # Little is known about the link yet, so only the first few copies have started.
    - {replicas: "<= 5", at: n4, within: 1s, after: 62s}
    - {replicas: ">= 1", at: n3, within: 2s, after: 80s}
    - {replicas: "== 0", at: n3, within: 500s, after: 100s}
