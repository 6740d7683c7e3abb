# The receiver of a drain is drained too.
#
# Why this exists: the replica would have to move on as soon as it is complete.
format: 1
name: receiver-is-drained
about: A copy to a node that is being drained is cancelled at once.
run: {warmup: 10s, until: 200s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: kafka, bandwidth: 5MB/s}
timeline:
  - {at: 15s, direct: {drain: n2}}
  - {at: 60s, direct: {drain: n5}}
expect:
  always: [no-wasted-copy]
