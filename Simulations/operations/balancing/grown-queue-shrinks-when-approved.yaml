# An operator has given each queue a fourth member, and later approves the proposal that removes it.
#
# Why this exists: with `act: always` there is usually no proposal, but these deletions need one. That includes the
# members that a move has just removed, and that the operator adds again.
format: 1
name: grown-queue-shrinks-when-approved
about: Deleting replicas that an operator has added is a proposal in every mode.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 150s}
nodes: {count: 5, config: {act: always}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 5, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, spread: true}
timeline:
  - {at: 20s, grow: orders}
  - {at: 70s, approve: {after: 1s}}
expect:
  measure:
    objections: "== 0"
    resized: "== 5"
