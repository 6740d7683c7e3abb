# An application creates a stream on a node that is being drained, so its lead is handed over at once.
#
# Why this exists: one agent saw it forming and then electing, and took that for one lack that lasts.
# The streams have two replicas, because with three NATS drops the old one before its copy is complete.
format: 1
name: born-amid-a-drain
about: A group that is created amid a drain raises no alarm.
seeds: [1, 2, 3000478]
run: {warmup: 35s, until: 90s}
nodes: {count: 6, racks: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 2, size: 100MB}
- {name: logs, partitions: 4, replicas: 2, size: 1MB}
- {name: scratch, partitions: 1, replicas: 2, size: 0B}
brokers: {like: nats, spread: true, quorum: [n1, n2, n3], disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5s, create: orders}
- {at: 5s, create: logs}
- {at: 67433ms, create: scratch}
- {at: 55805ms, direct: {drain: [n4, n5]}}
expect: {measure: {false_alarms: == 0}}
