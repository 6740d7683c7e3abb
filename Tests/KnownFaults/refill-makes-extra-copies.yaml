# A disk is drained to other brokers, and a rebalance then refills that broker's other disk.
format: 1
name: refill-makes-extra-copies
seeds: [2]
run: {until: 42s, ends: settled}
nodes: {count: 5}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 45, replicas: 3, size: 72MB}
brokers:
  like: kafka
  bandwidth: 100MB/s
  spread: true
  needs: 2
  disks: {sizes: [2000MB, 2000MB], weights: [6, 3], deletes_after: 1s, unsafe: true}
timeline:
- {at: 10s, direct: {drain: n2, disk: /d1}}
expect: {always: [moves-near-optimum]}
