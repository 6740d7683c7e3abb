# Two brokers hang as a repair begins, so the partition has no quorum and refuses n6, the only node in the free rack. Muster
# picks another target. Then both hosts pause, and gossip suspects them before their leader misses them.
#
# Why this exists: unless Muster forgets the refusal, the replica goes to an occupied rack when the quorum is back.
format: 1
name: refused-before-a-suspicion
about: A repair returns to its first target once suspect members explain the refusal.
seeds: {count: 2}
run: {warmup: 20s, until: 102s}
nodes:
  count: 9
  racks: 5
  config: {recover_after: 10s, stabilize: 1s, act: on-events, suspicion: 25}
voters: [n2, n3, n6]
topics: |
  orders/0 1MB n3 n1 n2 n4 n5
brokers: {like: nats, election: 25s}
timeline:
  - {at: 20s, direct: pause}
  - {at: 21s, broker-crash: n1}
  - {at: 70s, for: 10s, broker-fault: {nodes: [n4, n5], how: hung}}
  - {at: 70s, direct: resume}
  - {at: 80s, for: 7s, pause: [n4, n5]}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {partitions: replicated, within: 10s, after: 92s}
    - {replicas: 1, at: n6, within: 10s, after: 92s}
  measure: {moves: == 1}
