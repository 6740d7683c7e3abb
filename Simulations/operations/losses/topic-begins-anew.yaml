# The machine with the only copy of some partitions is destroyed. The operator removes it, and has the topic created again.
#
# Why this exists: the coordinator creates no empty partition if the data may still come back. But it counted on a removed
# member's data for a day, whatever the operator did, and meanwhile the partition had no leader (nats-server #4396).
format: 1
name: topic-begins-anew
about: Partitions whose only copy is lost for good can be created again once an operator has removed the node.
seeds: {count: 20, first: 1}
run: {warmup: 30s, until: 170s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 15, replicas: 1, size: 5MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, declare: orders}
  - {at: 60s, crash: n3}
  - {at: 90s, remove: n3}
  - {at: 110s, withdraw: orders}
  - {at: 115s, declare: orders}
expect:
  always: [plan-settles, everything-explained]
  eventually:
    - {partitions: replicated, within: 20s, after: 35s}
    - {partitions: replicated, within: 25s, after: 116s}
  measure:
    unlawful_steps: "== 0"
