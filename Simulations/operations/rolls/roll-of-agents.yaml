# A roll restarts only agents, and asks only the first of them.
#
# Why this exists: no broker ever shows a restart, and the agent that is asked forgets the members.
format: 1
name: roll-of-agents
about: A roll can restart agents.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 200s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n1, n2, n4], restarts: agent, through: n1, timeout: 50s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 3"
    objections: "== 0"
    displaced: "== 0"
