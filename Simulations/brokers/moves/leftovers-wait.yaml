# A node returns after its replicas were replaced, and still has their files. Its agent is only to watch at first.
#
# Why this exists: RabbitMQ never deletes such files, so they fill the disk. But an operator who has set `act: never` relies on
# Muster deleting nothing.
format: 1
name: leftovers-wait
about: The files of removed replicas are deleted, but not while the agent only watches.
seeds: {count: 3, first: 1}
run: {warmup: 60s, until: 300s}
nodes:
  count: 5
  config: {act: on-events, recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 10MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 70s, for: 70s, crash: n3}
  - {at: 130s, set-act: {nodes: n3, act: never}}
  - {at: 220s, set-act: {nodes: n3, act: on-events}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n3, within: 55s, after: 70s}
  measure:
    leftovers: "== 0"
