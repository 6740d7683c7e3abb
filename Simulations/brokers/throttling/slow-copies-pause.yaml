# A drain copies over a slow link. Later a broker dies, and a partition has one replica left.
#
# Why this exists: each write waits for a fetch of a slow copy, so such copies pause now and then. A repair that a group needs
# at once must not.
format: 1
name: slow-copies-pause
about: Slow copies pause for the writes, unless their group cannot bear another failure.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 4
  config: {act: on-events, recover_after: 20s}
voters: [n1, n3, n4]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 100MB}
brokers: {like: kafka, bandwidth: 5MB/s}
timeline:
  - {at: 50s, direct: {drain: n1}}
  - {at: 150s, crash: n2}
expect:
  eventually:
    - {replicas: 0, at: n1, within: 90s, after: 50s}
    - {partitions: replicated, within: 100s, after: 190s}
  measure:
    pauses: ">= 5"
