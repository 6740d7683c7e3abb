# The command restarts the agent at once, and the broker 28 s later. The first turn ends with the new agent.
#
# Why this exists: once that broker has restarted too, the roll knows that its command restarts brokers, and has to wait for them.
format: 1
name: roll-learns-of-late-restarts
about: Later turns wait for their brokers once one has restarted late.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 110s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n3, n4, n5], first: agent, restarts: broker, after: 28s, down: 1s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
