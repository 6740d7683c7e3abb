# Each broker restarts 80 s after its command. Meanwhile the agent of the second one crashes.
#
# Why this exists: a new agent is enough for a roll of agents. Here the broker is still to go down.
format: 1
name: roll-amid-agent-crash
about: A roll that restarts brokers waits for the broker.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 215s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n2, n3, n4], after: 80s}}
  - {at: 160s, for: 2s, agent-crash: n3}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
