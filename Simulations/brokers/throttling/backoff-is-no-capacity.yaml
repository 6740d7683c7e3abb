# A follower lags for some seconds, for another reason, just as a drain begins. The links carry 100 MB/s.
#
# Why this exists: the copies yield, and so miss the rate that is being tried. That does not show the capacity of their link.
format: 1
name: backoff-is-no-capacity
about: Copies that have yielded from their start speed up as soon as the followers have caught up.
seeds: {count: 5, first: 1}
run: {warmup: 140s, until: 210s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 3GB, constraints: {exclude_leader: [n2, n4]}}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 150s, direct: {drain: n3}}
  - {at: 151s, for: 6s, broker-slow: {nodes: [n2], factor: 1000000x}}
  - {at: 151500ms, append: {topic: logs, bytes: 1MB}}
expect:
  eventually:
    - {replicas: "== 0", at: n3, within: 52s, after: 150s}
