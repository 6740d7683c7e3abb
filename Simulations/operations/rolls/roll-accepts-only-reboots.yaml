# The command restarts the broker at once. Another tool reboots the host 60 s later, without a schedule that the agent could read.
#
# Why this exists: only the operator knows that a reboot follows, and says so with --reboot.
format: 1
name: roll-accepts-only-reboots
about: With --reboot, a turn lasts until the host has booted again.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 260s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n2, n3], first: broker, restarts: host, reboot: true, after: 60s, down: 20s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
    unwritable: "== 0"
    displaced: "== 0"
