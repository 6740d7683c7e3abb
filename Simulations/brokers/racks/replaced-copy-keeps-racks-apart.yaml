# A Kafka leader serves no follower for a minute, and another broker crashes meanwhile.
#
# Why this exists: a stalled copy completed after a later plan had replaced it, and two replicas shared a rack.
format: 1
name: replaced-copy-keeps-racks-apart
about: A copy that a later plan has replaced should not end in a shared rack.
seeds: [523496018]
run: {warmup: 30s, until: 107s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 20s, stall_after: 20s, act: always, scale: 400}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: kafka, bandwidth: 10MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 37s, for: 60s, broker-fault: {nodes: n5, how: serves-no-follower}}
- {at: 47s, for: 92s, crash: n1}
expect: {always: [replicas-in-distinct-racks]}
