# Brokers, agents and links fail in turn, while replicas are copied. After each look every agent is asked what it would make of
# a random step for each group.
#
# Why this exists: a step is seconds old when its turn comes, and the broker compares nothing. So the agent must refuse every
# step that would do harm, whatever the coordinator believed.
format: 1
name: stray-steps-rabbitmq
about: No step, however wrong, makes an agent ask its broker for a harmful change.
seeds: [1, 2, 3, 1467721986]
run: {warmup: 30s, until: 260s}
nodes:
  count: 6
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
  - {name: logs, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, report: 1s, election: 2s, stray_steps: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, for: 20s, agent-crash: n6}
  - {at: 65s, for: 5s, agent-crash: coordinator}
  - {at: 75s, delete: logs}
  - {at: 80s, direct: {drain: n5}}
  - {at: 100s, direct: {uncordon: n5}}
  - {at: 115s, for: 30s, broker-crash: n4}
  - {at: 120s, for: 25s, broker-slow: {nodes: [n2, n3], factor: 20x}}
  - {at: 120s, append: {topic: orders, bytes: 50MB}}
expect:
  always: [no-harm, compared-and-set, epoch-never-decreases]
  eventually:
    - {partitions: replicated, within: 100s, after: 160s}
