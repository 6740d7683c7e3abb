# A replica stalls on each of two brokers.
#
# Why this exists: each warning must come with the advice for its own node.
format: 1
name: two-followers-stall
about: The advice for a stalled replica names the broker that has it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n4
  orders/1 10MB n4 n3 n1
brokers: {like: nats}
timeline:
  - {at: 30s, broker-fault: {nodes: [n2, n3], how: replica-stalls}}
  - {at: 31s, append: {topic: orders, bytes: 20MB}}
expect:
  always: [blame-is-true]
  eventually:
    - {reports: replica-stalled, about: orders/0 n2, within: 75s, after: 31s}
    - {reports: replica-stalled, about: orders/1 n3, within: 75s, after: 31s}
