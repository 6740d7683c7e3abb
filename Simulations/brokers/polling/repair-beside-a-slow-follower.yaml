# One follower's polls stay late, and the other follower dies.
#
# Why this exists: a new replica costs no redundancy, whatever the slow broker's state is.
format: 1
name: repair-beside-a-slow-follower
about: A slow broker does not block a repair.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n4, n5]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 30s, adapter-slow: {nodes: n2, polls: 9500ms}}
  - {at: 60s, crash: n3}
expect:
  eventually:
    - {partitions: replicated, within: 50s, after: 90s}
