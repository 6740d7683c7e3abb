# Only n2 starts after a power cut. The operator forces it to be the voter: at once, which is refused, and again later.
#
# Why this exists: a node without peers never catches up, so it has to conclude from their silence that the majority is lost.
format: 1
name: sole-survivor-is-forced
about: A sole survivor that has restarted accepts a forced voter change.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 3, config: {recover_after: 10m, stabilize: 2s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 25s, crash: all}
  - {at: 35s, restart: n2}
  - {at: 36s, change-voters: {to: [n2], force: true}}
  - {at: 47s, change-voters: {to: [n2], force: true}}
expect:
  eventually:
    - {says: the voters are n2, at: n2, within: 10s, after: 48s}
    - {coordinator: agree, at: n2, within: 10s, after: 48s}
  measure:
    objections: "== 1"
