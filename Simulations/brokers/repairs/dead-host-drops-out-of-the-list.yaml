# One of three hosts stays down for longer than the retention, so the agents no longer list it.
#
# Why this exists: two nodes are all that they know of then, but its partitions still lack a replica.
format: 1
name: dead-host-drops-out-of-the-list
about: A partition wants no fewer replicas because one of its hosts is not in the member list.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 3, config: {act: on-events, retention: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 30s, crash: n3}
expect:
  eventually:
    - {reports: under-replicated, about: 1, within: 5s, after: 140s}
