# A NATS server is lost. The server that receives its replica dies in the middle of the copy.
#
# Why this exists: the move kept the dead member, so two of four voters were left. The stream refused writes, although two of
# its three original replicas were running.
format: 1
name: receiver-of-a-repair-dies
about: A stream keeps its quorum if the receiver of its repair dies, and is repaired on another node.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 170s}
nodes: {count: 6, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n6]
topics: |
  orders/0 400MB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 21s, direct: {cordon: n5}}
  - {at: 22s, direct: {cordon: n6}}
  - {at: 25s, crash: n3}
  - {at: 60s, crash: n4}
  - {at: 62s, direct: {uncordon: n5}}
expect:
  eventually:
    - {partitions: replicated, within: 90s, after: 62s}
  measure: {write_outage: < 5s}
