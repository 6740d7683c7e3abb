# The source of a NATS move dies, and later its target.
#
# Why this exists: while the dead source votes, the loss of the target costs the stream its quorum.
format: 1
name: nats-move-loses-source-and-target
about: A dead source loses its vote before its move ends.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 300s}
nodes: {count: 6, racks: 3, config: {recover_after: 20s, stall_after: 600s, act: on-events}}
voters: [n1, n3, n4]
topics: |
  orders/0 1500MB n1 n2 n3
brokers: {bandwidth: 10MB/s, like: nats}
timeline:
  - {at: 30s, direct: {drain: n2}}
  - {at: 50s, crash: n2}
  - {at: 140s, for: 100s, broker-crash: n5}
expect:
  always: [never-worse]
  measure: {unwritable: "== 0"}
