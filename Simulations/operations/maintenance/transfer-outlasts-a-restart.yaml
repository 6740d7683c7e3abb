# A restarted node wins an election before its turn is over. Muster moves that leader away, and hears of it only afterwards.
#
# Why this exists: the transfer counted as a vote against the node, which then did not get its leader back.
format: 1
name: transfer-outlasts-a-restart
about: A leadership transfer that is reported late is no lost election.
seeds: [103001651]
run: {warmup: 35s, until: 240s}
nodes: {count: 6, racks: 3, config: {act: on-events, scale: 1}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 10MB}
- {name: logs, partitions: 2, replicas: 3, size: 1MB}
- {name: scratch, partitions: 1, replicas: 3, size: 0B}
brokers: {like: rabbitmq, spread: true, quorum: [n1, n2, n3], disk: 100GB, campaigns: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5000ms, create: orders}
- {at: 5000ms, create: logs}
- {at: 52935ms, create: scratch}
- {at: 59127ms, delete: scratch}
- at: 45882ms
  roll: {nodes: [n4, n5, n6], restarts: broker, ends: at-once, after: 0s, down: 14s}
expect: {measure: {displaced: == 0}}
