# An application creates streams on a node in maintenance, so their leadership is transferred at once.
#
# Why this exists: an agent that sees a stream form, and elect at its next poll, must not take that for one lasting fault.
format: 1
name: streams-born-amid-maintenance
about: A new stream has the usual time to elect its second leader.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 65s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1]
topics:
  - {name: s1, partitions: 1, replicas: 5, size: 0B}
  - {name: s2, partitions: 1, replicas: 5, size: 0B}
  - {name: s3, partitions: 1, replicas: 5, size: 0B}
  - {name: s4, partitions: 1, replicas: 5, size: 0B}
  - {name: s5, partitions: 1, replicas: 5, size: 0B}
  - {name: s6, partitions: 1, replicas: 5, size: 0B}
  - {name: s7, partitions: 1, replicas: 5, size: 0B}
  - {name: s8, partitions: 1, replicas: 5, size: 0B}
# Two polls are just over the 1.5 s apart that an election may take, so followers often see the birth and then the transfer.
brokers: {like: nats, report: 1600ms}
timeline:
  - {at: 21s, direct: {maintenance: n1, lasts: 10m}}
  # Each one at another phase of the polls.
  - {at: 28250ms, create: s1}
  - {at: 32500ms, create: s2}
  - {at: 36750ms, create: s3}
  - {at: 41000ms, create: s4}
  - {at: 45250ms, create: s5}
  - {at: 49500ms, create: s6}
  - {at: 53750ms, create: s7}
  - {at: 58000ms, create: s8}
expect: {measure: {false_alarms: == 0}}
