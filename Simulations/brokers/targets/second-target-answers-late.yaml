# Two members of a queue are replaced in turn. During the first copy, polls of both new brokers fail for a few seconds.
#
# Why this exists: a move must not fail, and fire an alert, because its next target has missed a poll.
format: 1
name: second-target-answers-late
about: A move waits for its second target if that is only late.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 1GB n1 n2 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 21s, direct: {drain: [n2, n3]}}
  - {at: 27s, for: 5s, broker-fault: {nodes: [n4, n5], how: adapter-fails}}
expect:
  eventually:
    - {replicas: 0, at: [n2, n3], within: 50s, after: 30s}
  measure:
    failed_moves: "== 0"
