# A broker copies a thousand times slower for some seconds while it is drained.
#
# Why this exists: the rate that was measured then held the next copy up for minutes.
format: 1
name: broker-stalls-amid-a-drain
about: A short stall does not slow down the rest of a drain.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 100s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 100MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n3}}
  - {at: 40s, for: 10s, broker-slow: {nodes: n4, factor: 1000x}}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 60s, after: 40s}
