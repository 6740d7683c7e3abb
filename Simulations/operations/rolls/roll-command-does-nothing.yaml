# The command of a roll restarts nothing, and the broker hangs for a while. The operator fixes the command, and resumes.
#
# Why this exists: a broker that answers again has not restarted, and a resumed roll must not skip it.
format: 1
name: roll-command-does-nothing
about: A roll without evidence fails, and runs the command again when it is resumed.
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
  - {at: 40s, roll: {nodes: [n1, n2], restarts: nothing, timeout: 70s}}
  - {at: 55s, for: 18s, broker-fault: {nodes: n1, how: hung}}
  - {at: 130s, roll: {nodes: [n1, n2], resume: true}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 3"
    objections: "== 1"
