# An agent hears nothing while a replication factor is raised, so it objects to a step for a moment.
#
# Why this exists: that counted as a refusal of the step's target, so the move failed and another node got the copy.
format: 1
name: late-gossip-blames-no-target
about: An objection that gossip will end does not count against the target.
seeds: {count: 6, first: 1}
run: {warmup: 40s, until: 110s}
nodes: {count: 6, config: {act: on-events, stabilize: 100ms}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 2, size: 1MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 45s, for: 3200ms, cut: "* -> n5"}
  - {at: 45s, resize: {topic: orders, replicas: 3}}
expect:
  always: [no-harm, plan-settles]
  measure: {unlawful_steps: "== 0", failed_moves: "== 0", moves: "== 6"}
