# Five of twelve brokers are drained by five commands, two seconds apart.
#
# Why this exists: the fifth was refused, about a partition that was moving. A minute later it worked.
format: 1
name: drains-in-a-row
about: A drain is accepted while earlier ones are under way.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 260s}
nodes: {count: 12, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 100MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, direct: {drain: n8, careful: true, through: n4}}
  - {at: 42s, direct: {drain: n9, careful: true, through: n5}}
  - {at: 44s, direct: {drain: n10, careful: true, through: n4}}
  - {at: 46s, direct: {drain: n11, careful: true, through: n5}}
  - {at: 48s, direct: {drain: n12, careful: true, through: n4}}
expect:
  eventually:
    - {replicas: 0, at: "n[8-12]", within: 210s, after: 40s}
  measure:
    objections: "== 0"
