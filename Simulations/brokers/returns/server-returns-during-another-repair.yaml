# A NATS server crashes for a minute while a stalled replica of another one is being replaced.
#
# Why this exists: a repair that waited behind another one would remove a replica that is back in sync.
format: 1
name: server-returns-during-another-repair
about: A replica that returns while its repair waits is kept.
seeds: [9573225]
run: {warmup: 30s, until: 1860s, quiet: 1440s, ends: settled}
nodes: {count: 6, config: {recover_after: 20s, stall_after: 20s, act: on-events, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: nats, bandwidth: 10MB/s, queueing: 20s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 43s, for: 182s, broker-fault: {nodes: n2, how: replica-stalls}}
- {at: 148s, for: 60s, crash: n1}
expect:
  eventually:
  - {partitions: replicated, within: 1440s, after: quiet}
