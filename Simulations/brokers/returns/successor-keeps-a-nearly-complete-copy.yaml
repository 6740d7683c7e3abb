# A drain is taken back when two thirds are copied. Then the coordinator crashes.
#
# Why this exists: the next coordinator has to come to the same verdict, although it has not watched the copy.
format: 1
name: successor-keeps-a-nearly-complete-copy
about: A copy that one coordinator has kept is kept by the next.
run: {warmup: 10s, until: 600s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: kafka, bandwidth: 5MB/s}
timeline:
  - {at: 15s, direct: {drain: n2}}
  - {at: 120s, direct: {uncordon: n2}}
  - {at: 125s, for: 15s, agent-crash: n8}
expect:
  always: [no-wasted-copy, progress-kept]
  eventually:
    - {replicas: 0, at: n2, within: 120s, after: 120s}
