# A large disk is drained, and most of its replicas go to other brokers. The agents balance the numbers of replicas.
#
# Why this exists: each plan sent other replicas back in exchange.
format: 1
name: evicting-node-gets-no-replicas
about: A node takes no replicas while its drained disk overflows to other nodes.
seeds: [1]
run: {warmup: 30s, until: 200s, ends: settled}
nodes: {count: 4, config: {stall_after: 40s, act: always, balance_after: 60s}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 36, replicas: 3, size: 92MB}
brokers:
  like: kafka
  bandwidth: 100MB/s
  spread: true
  needs: 2
  disks: {sizes: [4000MB, 1500MB], weights: [4, 1], deletes_after: 1s}
timeline:
- {at: 100s, direct: {drain: n2, disk: /d1}}
expect: {always: [moves-near-optimum]}
