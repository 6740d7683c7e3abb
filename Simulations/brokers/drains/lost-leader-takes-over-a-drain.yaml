# The leader crashes while a follower is being drained.
#
# Why this exists: the drain's copy would be completed, deleted, and made again.
format: 1
name: lost-leader-takes-over-a-drain
about: A lost replica takes over the copy of a drain.
run: {warmup: 10s, until: 400s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
brokers: {like: kafka, bandwidth: 5MB/s}
timeline:
  - {at: 15s, direct: {drain: n2}}
  - {at: 60s, crash: n1}
expect:
  always: [no-wasted-copy]
  eventually:
    - {replicas: 0, at: n1, within: 140s, after: 60s}
