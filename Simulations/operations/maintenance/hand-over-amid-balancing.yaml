# Muster balances by itself. A node hands its leaders over for a minute.
#
# Why this exists: leaders are uneven until it is back. If they were balanced meanwhile, other partitions would end up with
# other leaders.
format: 1
name: hand-over-amid-balancing
about: No leader is balanced while a node has lent its own.
seeds: {count: 5, first: 1}
run: {warmup: 100s, until: 220s}
nodes: {count: 6}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 110s, direct: {maintenance: n1, lasts: 60s}}
expect:
  measure:
    displaced: "== 0"
    leader_changes: "== 8"
