# A Kafka follower's fetcher dies, and works again during the repair.
#
# Why this exists: the repair is cancelled within a second, which is sooner than the checks sample the brokers.
format: 1
name: stalled-follower-returns-during-its-repair
about: A repair is cancelled as soon as its stalled follower is back.
seeds: [9301170]
run: {warmup: 30s, until: 174s, ends: settled}
nodes: {count: 6, racks: 3, config: {recover_after: 40s, stall_after: 20s, act: always, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: kafka, bandwidth: 10MB/s, idle: logs}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 37s, for: 127s, broker-fault: {nodes: n4, how: fetcher-dies}}
expect: {always: [progress-kept]}
