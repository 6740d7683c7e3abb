# Three nodes of different racks are drained at once, and some groups have all their replicas on these.
#
# Why this exists: a group changes one member at a time. In the wrong order two of its replicas share a rack in between, and
# the failure of one switch takes the majority away. If all members have to move, the leader moves last, so the order of the
# list does not prevent this.
format: 1
name: three-drains
about: While several replicas of a group move, they stay in different racks at every moment.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 36, replicas: 3, size: 5MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {drain: n4}}
  - {at: 60s, direct: {drain: n5}}
  - {at: 60s, direct: {drain: n6}}
expect:
  always: [quorum-kept, everything-explained, replicas-in-distinct-racks]
  eventually:
    - {replicas: 0, at: n4, within: 60s, after: 60s}
