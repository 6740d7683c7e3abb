# A drain in a large cluster adds pages to the reports of the other nodes. Some datagrams arrive late.
#
# Why this exists: a node whose last page was announced before it had arrived seemed to have lost its broker.
format: 1
name: report-grows-by-a-page
about: The cluster stays healthy while large reports grow.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 50s}
nodes: {count: 6, config: {act: on-events, scale: 8}}
voters: [n1]
topics:
  - {name: orders, partitions: 120, replicas: 3, size: 100kB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 100ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 31s, direct: {drain: n4}}
expect:
  measure:
    unhealthy: "== 0"
    failed_moves: "== 0"
