# A leader restarts before its followers have its data. They then copy for more than a minute, without any plan.
#
# Why this exists: the operator only has to wait, so status needs no remedy.
format: 1
name: followers-catch-up-slowly
about: Followers that are catching up need no remedy.
seeds: {count: 3, first: 1}
run: {until: 130s}
nodes: {count: 7, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: logs, partitions: 5, replicas: 5, size: 400MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 5s, for: 21s, broker-crash: n1}
  - {at: 27s, follow-remedies: {}}
expect: {always: [remedies-work]}
