format: 1
name: only-replica-loses-its-load
about: After one rebalance of partitions with equal, constant traffic, nothing should move.
run: {until: 3400s, warmup: 3040s}
nodes:
  count: 3
  config: {act: never, balance: load, balance_after: 30s}
voters: [n1]
topics:
  - {name: orders, partitions: 12, replicas: 1, size: 1MB, traffic: 1MB/s, swing: 0%, day: 10m}
brokers: {like: kafka}
timeline:
  - {at: 3000s, set-act: {nodes: all, act: always}}
expect: {measure: {moves: == 0}}
