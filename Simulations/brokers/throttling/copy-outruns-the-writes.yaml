# A broker is drained. Applications write 40 MB/s to its partition, and Kafka counts the followers' share of that against
# the throttle. The agents have not measured the writes yet.
#
# Why this exists: a throttle below the rate of the writes never ends.
format: 1
name: copy-outruns-the-writes
about: The rate never stays below what a copy needs to end.
seeds: {count: 5, first: 1}
run: {warmup: 5s, until: 320s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 200MB, traffic: 40MB/s}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 10s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: "== 0", at: n3, within: 50s, after: 10s}
