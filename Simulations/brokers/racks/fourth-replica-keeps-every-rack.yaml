# A partition has four replicas in three racks, and the only one in its rack is drained.
#
# Why this exists: the planner allows two replicas in each rack, and so none in the third.
format: 1
name: fourth-replica-keeps-every-rack
about: A drain leaves no rack without a replica while that rack has a free node.
run: {warmup: 10s, until: 120s}
nodes: {count: 9, racks: 3, config: {act: on-events}}
voters: [n7, n8, n9]
topics: |
  orders/0 10MB n1 n2 n3 n8
  orders/1 10MB n5 n6 n4 n9
brokers: {like: kafka}
timeline:
  - {at: 15s, direct: {drain: n5}}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {replicas: 0, at: n5, within: 60s, after: 15s}
