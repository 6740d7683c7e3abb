# A repair waits for its quorum. The lost replica returns, and is far behind.
#
# Why this exists: that replica is ahead of a copy that has not begun, and must not be replaced.
format: 1
name: replica-returns-before-its-copy
about: A replica that is catching up cancels a repair that has not begun.
run: {warmup: 10s, until: 200s}
nodes: {count: 5, config: {act: on-events, recover_after: 10s}}
voters: [n1, n4, n5]
topics: |
  orders/0 20MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 10MB/s}
timeline:
  - {at: 15s, for: 20s, crash: n2}
  - {at: 17s, append: {topic: orders, bytes: 300MB}}
  - {at: 31000ms, for: 9s, broker-fault: {nodes: n3, how: hung}}
expect:
  measure: {moves: == 0}
