# A broker shuts down slowly, and no longer tells its rack. Meanwhile an operator drains a node of another rack.
#
# Why this exists: the replicas on that broker are still in its rack.
format: 1
name: rack-at-shutdown
about: A broker that shuts down keeps its rack.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 160s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 1MB}
brokers: {like: kafka, tell_racks: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, broker-drain: n4}
  - {at: 75s, direct: {drain: n5}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {replicas: 12, at: n2, within: 60s, after: 75s}
    - {replicas: 6, at: n1, within: 5s, after: 150s}
