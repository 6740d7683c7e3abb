# A small Kafka partition is repaired and rebalanced in one move, and one of its two receivers stalls.
#
# Why this exists: to cancel a list with both receivers deletes the complete copy, too.
format: 1
name: second-receiver-stalls
about: A stalled receiver does not cost the copy of another one.
seeds: [9300923]
run: {warmup: 20s, until: 101s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 20s, stall_after: 20s, act: always, scale: 400}
voters: [n1, n3, n4]
topics: |
  orders/0 10MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {bandwidth: 10MB/s, like: kafka, needs: 1}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 2s, for: 184s, broker-crash: n5}
- {at: 37s, for: 400s, broker-fault: {nodes: n2, how: storage-hangs}}
expect: {always: [no-wasted-copy]}
