# A leader serves no follower, and a drain copies its idle partition.
format: 1
name: idle-partition-hides-its-leader
about: A stalled copy should not be blamed on its receiver while its leader may be the cause.
seeds: [30668]
run: {warmup: 30s, until: 205s, ends: settled}
nodes: {count: 4, config: {recover_after: 40s, stall_after: 20s, act: on-events, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n1
  logs/3 1MB n4 n1 n2
brokers: {like: kafka, bandwidth: 10MB/s, queueing: 20s, idle: logs}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 50s, for: 144s, broker-fault: {nodes: n4, how: serves-no-follower}}
- {at: 70s, for: 145s, adapter-slow: {nodes: n2, starts: 5000ms}}
- {at: 103s, direct: {drain: n4}}
expect: {always: [blame-is-true]}
