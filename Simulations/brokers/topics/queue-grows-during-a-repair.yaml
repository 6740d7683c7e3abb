# An operator adds a member to a queue while its repair is copying. Then the lost node returns.
#
# Why this exists: the move removed every voter that its target lacked, and so deleted the operator's replica unasked.
format: 1
name: queue-grows-during-a-repair
about: A member that an operator adds during a move stays.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 5, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n4]
topics: |
  orders/0 100MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 2MB/s}
timeline:
  - {at: 30s, for: 45s, crash: n3}
  - {at: 65s, grow: orders}
expect:
  measure: {resized: "== 1"}
