# A drain adds a member to a group. Then another member hangs until the move is given up, and the drain is taken back.
#
# Why this exists: with `on-events` the extra replica waited for an approval, although Muster itself had added it.
format: 1
name: half-move-is-finished
about: Muster drops the extra replica of its own move unasked.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 4
  config: {act: on-events, stall_after: 30s}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1GB}
brokers: {like: rabbitmq}
timeline:
  - {at: 50s, direct: {drain: n3}}
  - {at: 56s, for: 100s, broker-fault: {nodes: n2, how: hung}}
  - {at: 80s, direct: {uncordon: n3}}
expect:
  eventually:
    - {partitions: replicated, within: 100s, after: 190s}
