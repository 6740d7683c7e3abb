# A replica is lost during a rebalance. The only other node in its rack has too small a disk.
#
# Why this exists: the copy would be cancelled for a better rack, and then begin again to the same node.
format: 1
name: better-rack-has-no-room
about: A lost replica takes over a copy if no better rack has room.
run: {warmup: 10s, until: 700s}
nodes:
  count: 6
  racks: 3
  own: {n6: {disk: 100MB}}
  config: {act: always, balance: counts, recover_after: 20s}
voters: [n1, n2, n4]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n1 n2 n3
brokers: {like: kafka, bandwidth: 2MB/s, disk: 100GB}
timeline:
  - {at: 100s, when: {copied: 40%}, crash: n3}
expect:
  always: [no-wasted-copy, progress-kept]
