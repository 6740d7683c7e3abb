# A disk has failed, and its replicas are rebuilt. The other brokers are uneven.
#
# Why this exists: a failed disk refused every rebalance, until somebody had replaced it.
format: 1
name: rebalance-beside-an-empty-failed-disk
about: A failed disk without replicas does not keep the other brokers from being rebalanced.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 200s, data: in-place}
nodes: {count: 5}
topics: |
  orders/0 20MB n1 n2
  orders/1 20MB n1 n3
  orders/2 20MB n1 n3
  orders/3 20MB n1 n3
  orders/4 20MB n3 n1
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, disks: {sizes: [2GB, 2GB], weights: [0, 1]}}
timeline:
  - {at: 20s, broker-fault: {nodes: n2, how: disk-fails}}
  - {at: 40s, command: {drain: n2, disk: /d2}}
  - {at: 100s, command: rebalance}
expect:
  always: [plan-is-kept]
  measure: {moves: ">= 3", undrained: "== 0", objections: "== 0"}
