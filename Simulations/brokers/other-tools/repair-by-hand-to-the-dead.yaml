# A broker is lost while plans are paused. An operator replaces it by hand, with a machine that is destroyed during the copy.
#
# Why this exists: the groups cannot go back to their former members, because one of those is lost, too. The broker's change
# never ends.
format: 1
name: repair-by-hand-to-the-dead
about: A broker's own change that waits for a lost member is replaced, although the group has no whole state to return to.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 170s}
nodes:
  count: 6
  config: {recover_after: 20s, mass_failure_percent: 50, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 100MB}
brokers: {like: kafka, bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 0s, direct: pause}
  - {at: 20s, crash: n3}
  - {at: 80s, reassign: orders}
  - {at: 81s, crash: n4}
  - {at: 85s, direct: resume}
expect:
  always: [acknowledged-data-kept, epoch-never-decreases]
  eventually:
    - {partitions: replicated, within: 60s, after: 101s}
  measure:
    unlawful_steps: "== 0"
