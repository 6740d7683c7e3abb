# An operator adds a member to a queue while a drain is copying it.
#
# Why this exists: the move removed every voter that its target lacked, and so deleted the operator's replica unasked.
format: 1
name: queue-grows-during-a-drain
about: A member that an operator adds during a drain stays.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 5, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n4]
topics: |
  orders/0 100MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 2MB/s}
timeline:
  - {at: 50s, direct: {drain: n3}}
  - {at: 65s, grow: orders}
expect:
  measure: {resized: "== 1"}
