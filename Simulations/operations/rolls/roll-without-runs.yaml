# The adapters report no run, and each broker restarts long after its command has returned.
#
# Why this exists: earlier adapters, and those on other hosts, can only see that a broker is absent.
format: 1
name: roll-without-runs
about: An absence shows the restart of a broker that cannot tell.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 170s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka, needs: 2, spread: true, tell_runs: false}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, roll: {nodes: [n1, n2], after: 20s, down: 3s, timeout: 50s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
    unwritable: "== 0"
