# The command of a roll restarts its broker, and never ends. The resumed roll has a command that exits with 255.
#
# Why this exists: the timeout ignored a hung command, and ssh's status 255 had a node restarted twice.
format: 1
name: roll-command-hangs
about: A command that has worked is not run again.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 180s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n1, n2], ends: never, timeout: 30s}}
  - {at: 90s, roll: {nodes: [n1, n2], resume: true, restarts: host, ends: disconnected, timeout: 60s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 1"
    displaced: "== 0"
