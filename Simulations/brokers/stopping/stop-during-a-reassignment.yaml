# An operator moves a replica of a Kafka partition to a slow broker. Meanwhile another follower asks whether it can stop.
#
# Why this exists: Kafka's replicas do not vote, so two in the ISR are still enough.
format: 1
name: stop-during-a-reassignment
about: An operator's reassignment does not block a safe stop.
seeds: {count: 5, first: 1}
run: {until: 70s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 200MB}
brokers: {like: kafka}
timeline:
  - {at: 24s, broker-slow: {nodes: n4, factor: 100x}}
  - {at: 25s, reassign: orders}
  - {at: 35s, stop-when-safe: n2}
expect:
  eventually:
    - {member: n2, is: left, at: n1, within: 25s, after: 35s}
