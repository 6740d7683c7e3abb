# The fourth broker's disk has just enough room for its share of the replicas.
#
# Why this exists: replicas grow, and a repair may need that room.
format: 1
name: share-just-fits
about: Balancing leaves a tenth of a broker's room free.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 120s}
nodes:
  count: 4
  own: {n4: {disk: 760MB}}
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 100MB}
brokers: {like: rabbitmq, disk: 10GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  eventually:
    - {replicas: 5, at: n4, within: 5s, after: 110s}
