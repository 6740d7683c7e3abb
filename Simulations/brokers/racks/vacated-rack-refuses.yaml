# A replica is lost, and its leader cannot reach the only other node of that rack.
#
# Why this exists: the wish to keep a replica in every rack must not insist on a target that the broker refuses.
format: 1
name: vacated-rack-refuses
about: A repair shares a rack if the free one is refused.
run: {warmup: 10s, until: 120s}
nodes: {count: 6, racks: 3, config: {act: on-events, recover_after: 10s}}
voters: [n2, n4, n5]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: nats}
timeline:
  - {at: 12s, for: 108s, cut: n1 <-> n6}
  - {at: 15s, crash: n3}
expect:
  eventually:
    - {partitions: replicated, within: 60s, after: 30s}
