# An operator restarts all six brokers with one command. The coordinator crashes meanwhile.
#
# Why this exists: Muster remembered only how many partitions a node had led. Two restarts left 1,208 of them with another
# preferred leader.
format: 1
name: roll-of-all-brokers
about: A roll refuses no write, and each partition has its former leader afterwards.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 300s}
nodes: {count: 6, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 1MB}
  - {name: logs, partitions: 5, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true, quorum: [n1, n2, n3]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 5s, create: logs}
  - {at: 40s, roll: {nodes: all, down: 10s}}
  - {at: 70s, for: 10s, agent-crash: coordinator}
expect:
  measure:
    rolled: "== 6"
    unwritable: "== 0"
    displaced: "== 0"
    reordered: "== 0"
    moves: "== 0"
