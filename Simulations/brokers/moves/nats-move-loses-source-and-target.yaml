# The source of a NATS move dies, and later its target.
#
# Why this exists: while the dead source votes, the loss of the target costs the stream its quorum.
format: 1
name: nats-move-loses-source-and-target
about: A dead source loses its vote before its move ends.
seeds: [8101915]
run: {warmup: 20s, until: 617s, quiet: 77s, ends: settled}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 20s, stall_after: 600s, act: always, scale: 4000}
voters: [n1, n3, n4]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {bandwidth: 10MB/s, like: nats}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, for: 500s, crash: n2}
- {at: 70s, when: {copied: 77%}, for: 100s, broker-crash: target}
expect: {always: [never-worse]}
