# One of twelve Kafka brokers is drained among 2,000 small partitions.
#
# Why this exists: a plan of this size changes hundreds of pages, and rumours carry only ten a second.
format: 1
name: large-drain
about: Small partitions move by the hundred, without a throttle, and for little gossip.
seeds: {count: 1, first: 1}
run: {warmup: 35s, until: 47s}
nodes:
  count: 12
  racks: 3
  config: {act: on-events, recover_after: 20s, moves: 2000, moves_in: 500, moves_out: 500, rack_moves_in: 2000, rack_moves_out: 2000}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2000, replicas: 3, size: 100kB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 36s, direct: {drain: n4}}
expect:
  eventually:
    - {replicas: 0, at: n4, within: 4s, after: 36s}
  measure:
    false_deaths: "== 0"
    unhealthy: "== 0"
    throttles: "== 0"
    messages_per_move: "<= 5"
    bytes_per_move: "<= 3000"
