# A roll restarts brokers that were written for Muster. Each is back before its report expires.
#
# Why this exists: only its new session shows the restart of such a broker.
format: 1
name: roll-of-own-brokers
about: A new session counts as a restart.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 140s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, roll: {nodes: [n1, n2], after: 10s, timeout: 40s}}
expect:
  always: [stops-unnoticed]
  measure:
    rolled: "== 2"
    objections: "== 0"
