# A voter is cut off while a drain ends. It returns after the drained node is forgotten.
#
# Why this exists: the ended drain has left gossip by then, so the voter would show it as active forever.
format: 1
name: dormant-drain-ends
about: A voter learns the end of an operation that has left gossip.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 6, config: {retention: 30s, stabilize: 2s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 25s, direct: {drain: n6}}
  - {at: 50s, for: 130s, cut: n3 <-> all}
  - {at: 70s, leave: n6}
  - {at: 165s, direct: {cordon: n5}}
expect:
  eventually:
    - {says: the drain of n6 is done, at: n3, within: 35s, after: 180s}
