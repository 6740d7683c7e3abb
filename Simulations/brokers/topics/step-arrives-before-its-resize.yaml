# An agent hears nothing while a replication factor is raised. Then a step reaches it before the operation does.
#
# Why this exists: the agent passed the step on without the permission to resize, and the broker refused it.
format: 1
name: step-arrives-before-its-resize
about: A step for another replication factor waits for its operation.
seeds: {count: 12, first: 1}
run: {warmup: 40s, until: 110s}
nodes: {count: 6, config: {act: on-events}}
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
  measure: {unlawful_steps: "== 0"}
