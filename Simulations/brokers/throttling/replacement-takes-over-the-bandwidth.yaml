# The receiver of a NATS repair is drained while its copy fills the link.
#
# Why this exists: that copy ends only when its replacement begins, so the replacement must not wait for spare bandwidth.
format: 1
name: replacement-takes-over-the-bandwidth
about: The replacement of a needless copy starts at once.
run: {warmup: 10s, until: 70s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 20s}}
voters: [n7, n8, n9]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n5 n6 n4
brokers: {like: nats, bandwidth: 5MB/s}
timeline:
  - {at: 15s, crash: n2}
  - {at: 60s, direct: {drain: n8}}
expect:
  eventually:
    - {replicas: 0, at: n8, within: 5s, after: 60s}
