# A NATS server dies, and one other server gets all its streams. Each repair is urgent.
#
# Why this exists: five such copies shared a link of 100 Mbit/s. NATS took those that waited for stalled, and began them again for minutes.
# `unwritable` adds up for how long the streams depend on an incomplete replica: 140 s if all five are copied at once.
format: 1
name: bursts-take-turns
about: A node gets one large copy at a time from a broker that sends them in bursts.
seeds: {count: 3, first: 1}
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
brokers: {like: nats, bandwidth: 12MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n4}
expect:
  measure: {unwritable: "<= 60", recovery: "< 70s"}
