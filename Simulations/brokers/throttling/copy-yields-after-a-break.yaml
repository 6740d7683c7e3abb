# A broker is drained, and the broker that takes its replica is away for a moment. Followers fall behind while copies
# take more than 40 MB/s.
#
# Why this exists: a copy that has waited must not count as one that the writes outrun, for which the rate doubles.
format: 1
name: copy-yields-after-a-break
about: Kafka's throttle follows the followers also after a copy was interrupted.
seeds: {count: 3, first: 1}
run: {warmup: 260s, until: 900s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 16GB}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka, spare: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  # So `logs` stays where it is.
  - {at: 10s, for: 20s, crash: n2}
  - {at: 20s, create: logs}
  - {at: 270s, direct: {drain: n2}}
  - {at: 300s, for: 5s, broker-crash: n4}
expect:
  eventually:
    # If the copy did not yield, it would be over by now.
    - {replicas: ">= 1", at: n2, within: 2s, after: 600s}
    - {replicas: "== 0", at: n2, within: 600s, after: 270s}
