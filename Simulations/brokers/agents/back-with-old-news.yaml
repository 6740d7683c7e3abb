# A host is paused for forty seconds. Its broker crashes meanwhile, and its group elects another leader.
#
# Why this exists: the member was alive again at once, and still held what it knew before its pause. It said that the cluster
# is healthy.
format: 1
name: back-with-old-news
about: The cluster is not healthy before a member that was out of reach has compared its state.
seeds: {count: 20, first: 1}
run: {until: 127s}
nodes:
  count: 3
  racks: 3
  config: {recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 400MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5554ms, for: 7616ms, cut: n1 -> n2}
  - {at: 20576ms, for: 25603ms, crash: n2}
  - {at: 73295ms, for: 43600ms, pause: n1}
  - {at: 76752ms, append: {topic: orders, bytes: 20MB}}
  - {at: 89814ms, for: 41443ms, broker-crash: n1}
expect:
  always: [green-is-true]
