# A member is paused for more than a minute, and another one restarts meanwhile.
#
# Why this exists: the paused member answers every ping that has waited, and asks in each answer who the sender is. The
# restarted member introduced itself fifty times in a second.
format: 1
name: long-pause-beside-a-restart
about: A member introduces itself a few times, however often it is asked.
seeds: {count: 10, first: 1}
run: {until: 115s}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 100MB}
  - {name: logs, partitions: 3, replicas: 2, size: 400MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35482ms, for: 42285ms, pause: n5}
  - {at: 45512ms, for: 5173ms, crash: n1}
  - {at: 61827ms, for: 43994ms, pause: n5}
expect:
  always: [traffic-bounded]
