# The command upgrades the broker's package, which restarts the broker at once, and schedules a reboot for 60 s later.
#
# Why this exists: the broker's restart ended the turn, and then two hosts went down together.
format: 1
name: roll-awaits-scheduled-reboot
about: A turn lasts while a shutdown is scheduled on its host.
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
  - {at: 40s, roll: {nodes: [n2, n3], first: broker, restarts: host, scheduled: true, after: 60s, down: 20s}}
expect:
  always: [stops-unnoticed]
  eventually:
    - {reports: shutdown-scheduled, about: n2, at: n2, within: 20s, after: 40s}
  measure:
    rolled: "== 2"
    objections: "== 0"
    unwritable: "== 0"
    displaced: "== 0"
