# A stream of five has lost a replica. Two more hang too briefly for anyone to notice, and the broker refuses the repair.
#
# Why this exists: the target is not to blame, and the second choice is in a rack that has a replica.
format: 1
name: majority-hangs-as-repair-starts
about: Two more replicas hang briefly as a repair starts.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 90s}
nodes:
  count: 9
  racks: 5
  config: {recover_after: 10s, stabilize: 1s, act: on-events}
voters: [n2, n3, n6]
topics: |
  orders/0 1MB n3 n1 n2 n4 n5
brokers: {like: nats, election: 3s}
timeline:
  - {at: 20s, direct: pause}
  - {at: 21s, crash: n1}
  - {at: 50s, for: 4s, broker-fault: {nodes: [n4, n5], how: hung}}
  - {at: 50s, direct: resume}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {partitions: replicated, within: 10s, after: 80s}
    - {replicas: 1, at: n6, within: 10s, after: 80s}
  measure: {moves: == 1}
