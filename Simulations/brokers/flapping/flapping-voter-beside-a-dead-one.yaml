# One voter is down, and the host of another one crashes again and again.
#
# Why this exists: a voter does not see its own crashes, so only one voter can tell of them.
format: 1
name: flapping-voter-beside-a-dead-one
about: One voter's word is enough against a flapping voter if no other can speak.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 5, config: {act: always, mass_failure_racks: 2}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n4 n5
  orders/1 10MB n4 n5 n1
  orders/2 10MB n5 n1 n4
brokers: {like: nats}
timeline:
  - {at: 25s, crash: n3}
  - {at: 50s, for: 15s, crash: n1}
  - {at: 100s, for: 15s, crash: n1}
  - {at: 150s, for: 15s, crash: n1}
  - {at: 200s, for: 15s, crash: n1}
expect:
  eventually:
    - {reports: flapping, about: n1, at: n2, within: 20s, after: 220s}
