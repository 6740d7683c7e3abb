# A node with little space joins and gets its share. Then its replicas grow by a twentieth.
#
# Why this exists: a disk that is filled up to its capacity is too small on the next day, and the replicas that were copied
# there have to be copied away. So a tenth of a node's space stays free when it gets as many replicas as the others.
format: 1
name: room-to-grow
about: A node with little space gets only as many replicas as can grow there, and nothing moves when they do.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
  own: {n4: {capacity: 62MB}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 2, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, join: 1}
  - {at: 140s, append: {topic: orders, bytes: 500kB}}
expect:
  always: [plan-settles, everything-explained, quorum-kept]
  never:
    - {plan: copies, by: all, from: 130s}
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {replicas: 5, at: n4, within: 10s, after: 110s}
    - {replicas: 5, at: n4, within: 10s, after: 200s}
