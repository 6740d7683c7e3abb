# A Kafka partition moves off two drained nodes, one replica at a time. During the first copy, the broker of the replica that stays crashes.
#
# Why this exists: the move stopped after its first swap until that replica was in sync again, although a copy needs only the leader.
format: 1
name: second-swap-beside-a-lost-member
about: A Kafka move that has begun goes on while a replica that stays is out of sync.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 7, config: {act: on-events}}
voters: [n5, n6, n7]
topics: |
  orders/0 200MB n3 n1 n2 n4
brokers: {like: kafka, bandwidth: 20MB/s}
timeline:
  - {at: 25s, direct: {drain: [n1, n2]}}
  - {when: {copied: 30%}, broker-crash: n4}
expect:
  always: [recovery-after-delay, no-harm]
  eventually:
    - {replicas: 0, at: [n1, n2], within: 60s, after: 25s}
