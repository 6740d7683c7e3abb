# An operator gives a group of three a fourth member, and one broker crashes. Another node asks whether it can stop.
#
# Why this exists: a group that should have three members seems to need only two. Of its four voters it needs three.
format: 1
name: stop-in-a-grown-group
about: A stop keeps the majority of all voters, also of those beyond the wanted number.
seeds: {count: 10, first: 1}
run: {until: 85s}
nodes: {count: 4, config: {act: never}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 25s, grow: orders}
  - {at: 45s, broker-crash: n4}
  - {at: 55s, stop-when-safe: n2}
expect:
  never:
    - {member: n2, is: left, at: n1}
