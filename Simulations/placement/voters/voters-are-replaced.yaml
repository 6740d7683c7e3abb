# All three voters are replaced. Then the power fails everywhere, and the former voters do not return. No file was edited.
#
# Why this exists: to replace a voter took an edit and a restart on every host.
format: 1
name: voters-are-replaced
about: New voters outlast a power cut, and keep the orders.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 7, config: {recover_after: 10m, stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 7, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, direct: {drain: n7}}
  - {at: 40s, change-voters: [n4, n5, n6]}
  - {at: 60s, crash: all}
  - {at: 65s, restart: [n4, n5, n6, n7]}
expect:
  eventually:
    - {says: the voters are n4 n5 n6, within: 10s, after: 40s}
    - {coordinator: agree, within: 20s, after: 70s}
    - {says: the drain of n7 is, within: 20s, after: 70s}
