# A drained node has partitions that only one other node may hold. That node has room for them only after it has given
# other replicas away.
#
# Why this exists: the planner counts on the room that its other moves make, and the drain must end nevertheless.
format: 1
name: room-made-by-moves
about: A move that fits only after other moves of its plan is planned when those are done.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 90s}
nodes:
  count: 4
  own: {n2: {disk: 520MB}}
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: hot, partitions: 2, replicas: 1, size: 100MB}
  - {name: orders, partitions: 4, replicas: 2, size: 100MB}
brokers: {like: nats, disk: 10GB, tag: {nodes: [n1, n2], topics: [hot]}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 2s, direct: {cordon: n3}}
  - {at: 2s, direct: {cordon: n4}}
  - {at: 40s, direct: {uncordon: n3}}
  - {at: 40s, direct: {uncordon: n4}}
  - {at: 40s, direct: {drain: n1}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n1, within: 40s, after: 40s}
