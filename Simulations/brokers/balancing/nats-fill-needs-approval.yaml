# A NATS server joins. Its new replicas would vote before they have any data.
#
# Why this exists: Muster filled such a server unasked, and one crash then stopped a stream.
format: 1
name: nats-fill-needs-approval
about: A move that weakens its partition is a proposal, and runs once it is approved.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
  orders/3 10MB n1 n2 n3
brokers: {like: nats}
timeline:
  - {at: 30s, join: 1}
  - {at: 90s, approve: {after: 1s}}
expect:
  eventually:
    - {replicas: 0, at: n4, within: 1s, after: 88s}
    - {replicas: 3, at: n4, within: 50s, after: 90s}
