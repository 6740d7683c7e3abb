# A queue that wants four members has three. One of them is lost, and then a node joins.
#
# Why this exists: the plan kept the lost member, because no node could replace it. Beside it the new one would have cost the
# queue its quorum, so nothing was copied.
format: 1
name: lost-member-blocks-a-new-one
about: A lost member is removed if a new one could not join otherwise.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 140s}
nodes: {count: 3, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n3 wants=4
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, crash: n3}
  - {at: 70s, join: 1}
expect:
  eventually:
    - {replicas: 1, at: n4, within: 40s, after: 75s}
  measure:
    unwritable: "== 0"
