# An agent's looks fail for a minute beside a healthy leader. Each adapter shows only what its own broker knows.
#
# Why this exists: on a busy host one late look made the broker lose all its leaders.
format: 1
name: late-look-moves-no-leader
about: A broker keeps its leaders while no other broker misses it.
seeds: {count: 5, first: 1}
run: {warmup: 60s, until: 150s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true, relays: false}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 70s, for: 60s, broker-fault: {nodes: n1, how: adapter-fails}}
expect:
  measure:
    leader_changes: "== 0"
