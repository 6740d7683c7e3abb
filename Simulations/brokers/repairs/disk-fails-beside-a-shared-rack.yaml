# A disk fails under a partition whose other two replicas have always shared a rack.
#
# Why this exists: the rack rule blamed the repair for the two replicas that it had not placed.
format: 1
name: disk-fails-beside-a-shared-rack
about: A repair replaces only the failed replica.
seeds: [97004128]
run: {until: 81s}
nodes:
  count: 7
  racks: 3
  config: {recover_after: 30s, stall_after: 40s, act: on-events, scale: 1}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 7, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5s, create: orders}
- {at: 40000ms, broker-fault: {nodes: n2, how: disk-fails}}
expect: {always: [replicas-in-distinct-racks]}
