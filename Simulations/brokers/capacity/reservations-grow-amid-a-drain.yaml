# While the moves of a drain wait for their turn, new streams take the reservations of the node that was to receive its replicas.
#
# Why this exists: the planned moves waited for that node for ever, although another one had room.
format: 1
name: reservations-grow-amid-a-drain
about: A move whose target has filled since the plan goes elsewhere.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 50MB}
  - {name: later, partitions: 10, replicas: 1, size: 1MB}
brokers: {like: nats, spread: true, reserves: {each: 100MB, of: 700MB, on: n4}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n3}}
  - {at: 41s, create: later}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 0, at: n3, within: 150s, after: 45s}
