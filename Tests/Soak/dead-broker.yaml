# One of twelve Kafka brokers dies among 10,000 small partitions. Its agent runs on.
format: 1
name: dead-broker
about: A repair costs no more for each move than in a small cluster.
seeds: {count: 1, first: 1}
run: {warmup: 60s, until: 170s}
nodes:
  count: 12
  racks: 3
  config: {act: on-events, recover_after: 20s, moves: 2000, moves_in: 500, moves_out: 500, rack_moves_in: 2000, rack_moves_out: 2000}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10000, replicas: 3, size: 100kB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 70s, broker-crash: n4}
expect:
  eventually:
    - {partitions: replicated, within: 80s, after: 90s}
  measure:
    false_deaths: "== 0"
    throttles: "== 0"
    messages_per_move: "<= 5"
    bytes_per_move: "<= 2500"
