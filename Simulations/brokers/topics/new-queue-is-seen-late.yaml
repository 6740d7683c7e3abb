# A queue is declared, and one agent hears of it from another before its own poll shows it.
#
# Why this exists: its replicas did not count as new, so health failed while they started.
format: 1
name: new-queue-is-seen-late
about: A new queue raises no alarm, whichever agent sees it first.
seeds: [2135]
run: {warmup: 35s, until: 240s}
nodes: {count: 6, racks: 3, config: {act: on-events, scale: 1}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 9, replicas: 3, size: 1MB}
- {name: logs, partitions: 6, replicas: 3, size: 1MB}
- {name: scratch, partitions: 1, replicas: 3, size: 0B}
brokers: {like: rabbitmq, spread: true, quorum: [n1, n2, n3], disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 69880ms, create: scratch}
expect: {measure: {false_alarms: == 0}}
