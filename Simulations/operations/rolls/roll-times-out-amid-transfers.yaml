# A rolling restart times out while its node transfers leadership. The new leaders are reported only afterwards.
#
# Why this exists: if these transfers count as lost elections, the node does not get its leaders back.
format: 1
name: roll-times-out-amid-transfers
about: A node gets its leaders back after a rolling restart has timed out.
seeds: {count: 2}
run: {warmup: 20s, until: 50s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n3 n1 n2
  orders/1 1MB n3 n2 n1
  orders/2 1MB n3 n2 n1
  orders/3 1MB n3 n1 n2
brokers: {like: nats}
timeline:
  - {at: 25s, roll: {nodes: [n3], down: 5s, timeout: 300ms}}
expect: {measure: {displaced: == 0, leader_changes: == 8, rolled: == 0}}
