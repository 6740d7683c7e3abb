# A copy fills its link, so that polls wait for almost half of stall_after.
#
# Why this exists: Muster pauses the copy for one poll, and the next position comes much later.
format: 1
name: copy-pauses-between-late-polls
about: A copy that advances is not reported as stalled.
seeds: [5101591]
run: {until: 51s, ends: settled}
nodes: {count: 4, config: {stall_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/1 600MB n2 n3 n4
brokers: {like: kafka, bandwidth: 10MB/s, queueing: 8s}
timeline:
  - {at: 5s, direct: {drain: n3}}
expect: {always: [blame-is-true]}
