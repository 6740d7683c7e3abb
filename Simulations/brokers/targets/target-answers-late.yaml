# A broker that is about to get replicas is out of reach for a few seconds.
#
# Why this exists: a busy server missed one look. Its moves counted as failed and fired an alert, although the broker made
# them.
format: 1
name: target-answers-late
about: A move waits for a target that is only late.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 39900ms, for: 4s, broker-crash: n4}
  - {at: 40s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 70s, after: 40s}
  measure:
    failed_moves: "== 0"
