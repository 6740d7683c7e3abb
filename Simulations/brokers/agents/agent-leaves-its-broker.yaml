# Two agents leave for good while their brokers still hold replicas and run on: one amid its drain, one at once. A
# third one crashes, and an operator removes it.
#
# Why this exists: the replicas of such a broker are in sync. If it counted as dead, each repair would be cancelled because
# the broker "is back", and planned again, for ever.
format: 1
name: agent-leaves-its-broker
about: A broker that runs on after its agent has left for good is emptied.
seeds: {count: 3, first: 1}
run: {warmup: 90s, until: 560s}
nodes:
  count: 7
  config: {moves: 2}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 21, replicas: 3, size: 200MB}
brokers: {like: kafka}
timeline:
  - {at: 100s, direct: {drain: n6}}
  - {at: 106s, agent-leave: n6}
  - {at: 240s, agent-leave: n7}
  - {at: 370s, agent-crash: n5}
  - {at: 400s, remove: n5}
expect:
  eventually:
    - {replicas: 0, at: n6, within: 120s, after: 106s}
    - {replicas: 0, at: n7, within: 120s, after: 240s}
    - {replicas: 0, at: n5, within: 140s, after: 400s}
    - {partitions: replicated, within: 10s, after: 540s}
