# An operator lets the broker move replicas to a machine, which is destroyed while they are copied.
#
# Why this exists: Muster does not interfere with changes that a broker makes by itself. But this change never ends, and the
# partitions would stay a replica short.
format: 1
name: reassigned-to-the-dead
about: If a broker's own change waits for a lost member, Muster replaces it by another one.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 200s}
nodes:
  count: 5
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 100MB}
brokers: {foreign: true, votes: none, bandwidth: 100MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, reassign: orders}
  - {at: 81s, crash: n4}
expect:
  always: [acknowledged-data-kept, epoch-never-decreases]
  eventually:
    - {partitions: replicated, within: 60s, after: 101s}
  measure:
    unlawful_steps: "== 0"
