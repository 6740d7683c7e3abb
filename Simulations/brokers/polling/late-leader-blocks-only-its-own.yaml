# A copy makes a leader late, and that leader's agent is down. An unrelated partition is drained from the receiver's
# peer.
#
# Why this exists: the broker that notices a late one is not slow itself.
format: 1
name: late-leader-blocks-only-its-own
about: A late broker blocks no move of a partition that it does not hold.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 190s}
nodes: {count: 7, config: {act: on-events}}
voters: [n2, n3, n5]
topics: |
  orders/0 3GB n1 n2 n3
  other/0 1MB n4 n5 n6
brokers: {like: rabbitmq, bandwidth: 10MB/s, queueing: 20s}
timeline:
  - {at: 30s, direct: {replace: n3, by: n4}}
  - {at: 50s, agent-crash: n1}
  - {at: 80s, direct: {drain: n6}}
expect:
  eventually:
    - {replicas: 0, at: n6, within: 100s, after: 80s}
