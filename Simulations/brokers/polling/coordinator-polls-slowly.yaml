# A host crashes, and the coordinator's polls become slow.
#
# Why this exists: a replica whose leader is slow has not missed a poll of its own.
format: 1
name: coordinator-polls-slowly
about: A diagnosis stays current while the leader's polls are slow.
seeds: [8100489]
run: {warmup: 30s, until: 82s, ends: settled}
nodes: {count: 4, config: {recover_after: 20s, stall_after: 40s, act: always, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n1
  logs/3 1MB n4 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, queueing: 20s, idle: logs, head_of_line: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 39s, for: 104s, crash: n2}
- {at: 66s, for: 56s, adapter-slow: {nodes: n1, polls: 5000ms}}
expect: {always: [diagnoses-current]}
