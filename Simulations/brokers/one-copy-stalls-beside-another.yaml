# A drain sends two partitions to one node. The copy from one leader stalls, and the other advances.
#
# Why this exists: a node that has failed a copy gets no new ones for a while, but may finish those that work.
format: 1
name: one-copy-stalls-beside-another
about: A failed copy does not end the same node's other copies.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 400s}
nodes: {count: 4, config: {act: on-events, stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1500MB n1 n2 n3
  orders/1 1500MB n2 n1 n3
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 50s, broker-fault: {nodes: n4, how: fetcher-dies}}
expect:
  always: [progress-kept]
  eventually:
    - {replicas: 1, at: n3, within: 250s, after: 50s}
