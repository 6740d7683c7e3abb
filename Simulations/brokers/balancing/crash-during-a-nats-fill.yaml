# A NATS server joins, and a server that holds every stream crashes while the new one could be filled.
#
# Why this exists: NATS drops the old replica at once, so one crash stops a moving stream until its copy ends.
format: 1
name: crash-during-a-nats-fill
about: A new NATS server costs no stream its tolerance of one crash.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n2 n3 n1
  orders/2 100MB n3 n1 n2
brokers: {like: nats, bandwidth: 1MB/s}
timeline:
  - {at: 30s, join: 1}
  - {at: 50s, for: 75s, crash: n1}
expect:
  always: [never-worse]
