# The command of a roll returns at once, and the host reboots 25 s later. That includes the agents that the roll asks.
#
# Why this exists: the end of the command counted as the restart, and then all brokers went down together.
format: 1
name: roll-reboots-hosts
about: A roll waits for each reboot.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 320s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: all, restarts: host, after: 25s, down: 10s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 4"
    objections: "== 0"
    unwritable: "== 0"
    displaced: "== 0"
    moves: "== 0"
