# A NATS server dies and keeps its votes, and one other server gets all its streams.
#
# Why this exists: copies that share a link all end late, and each stream depends on its incomplete replica until then.
format: 1
name: bursts-take-turns-beside-the-dead
about: Copies that come in bursts take turns, also while the dead member votes.
run: {warmup: 50s, until: 160s}
nodes:
  count: 4
  config: {recover_after: 15s, act: on-events, moves: 800, moves_in: 200, moves_out: 200, rack_moves_in: 800, rack_moves_out: 800}
voters: [n1, n2, n3]
topics: |
  orders/0 66MB n2 n3 n4
  orders/1 66MB n2 n3 n4
  orders/2 66MB n2 n3 n4
  orders/3 66MB n3 n2 n4
  orders/4 66MB n3 n2 n4
brokers: {like: nats, keeps_dead: true, bandwidth: 12MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n4}
expect:
  measure: {unwritable: "<= 60", recovery: "< 70s"}
